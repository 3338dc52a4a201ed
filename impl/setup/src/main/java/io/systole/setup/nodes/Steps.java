package io.systole.setup.nodes;

import io.systole.admin.AdminException;
import io.systole.admin.shell.Shell;
import java.nio.file.Path;
import java.util.function.Consumer;

/**
 * Runs the steps of an update or a takeover. A step ends although its caller is killed, and before
 * the next step on its node begins. So a command that is repeated never meets half a step.
 *
 * @param lock the file that a step locks on its node. Its output is kept beside it, because {@code
 *     /tmp} may be read-only
 */
public record Steps(Consumer<String> progress, Path lock) {

  public Steps(Consumer<String> progress) {
    this(progress, Path.of("/run/systole-step.lock"));
  }

  /** Runs a script that has to succeed. */
  public void run(Shell node, String script) throws AdminException {
    String file = Shell.quoted(lock.toString());
    // Every user who can open the file can hold the lock. Earlier versions left it readable.
    String prepare = "(umask 077; : >>" + file + "); chmod 600 " + file + "; ";
    if (node.must(prepare + "flock -n " + file + " true || echo held").contains("held")) {
      progress.accept(node + ": waiting for an earlier step, which holds " + lock);
    }
    String _ =
        node.must(
            prepare
                + ("log=$(mktemp " + file + ".XXXXXX); status=0; ")
                + ("setsid -w flock -o " + file + " sh -ec " + Shell.quoted(script))
                + " </dev/null >\"$log\" 2>&1 || status=$?;"
                + " tail -n 20 \"$log\"; rm \"$log\"; exit $status");
  }
}

package io.systole.setup.nodes;

import io.systole.admin.AdminException;
import io.systole.admin.shell.ScriptRunner;
import java.nio.file.Path;
import java.util.function.Consumer;

/**
 * Runs the steps of an update or a takeover. A step runs to its end even if the calling command is
 * killed. The next step on that node waits for this end. So a repeated command never finds a step
 * half done.
 *
 * @param lock the file that a step locks on its node. The step's output is kept beside this file,
 *     because {@code /tmp} may be read-only
 */
public record UninterruptibleStepRunner(Consumer<String> progress, Path lock) {

  public UninterruptibleStepRunner(Consumer<String> progress) {
    this(progress, Path.of("/run/systole-step.lock"));
  }

  /** Runs a script that has to succeed. */
  public void run(ScriptRunner node, String script) throws AdminException {
    String file = ScriptRunner.quoted(lock.toString());
    // Make the lock file private: any user who can open it can hold the lock, and earlier versions
    // of Systole left it readable.
    String prepare = "(umask 077; : >>" + file + "); chmod 600 " + file + "; ";
    if (node.must(prepare + "flock -n " + file + " true || echo held").contains("held")) {
      progress.accept(node + ": waiting for an earlier step, which holds " + lock);
    }
    String _ =
        node.must(
            prepare
                + ("log=$(mktemp " + file + ".XXXXXX); status=0; ")
                + ("setsid -w flock -o " + file + " sh -ec " + ScriptRunner.quoted(script))
                + " </dev/null >\"$log\" 2>&1 || status=$?;"
                + " tail -n 20 \"$log\"; rm \"$log\"; exit $status");
  }
}

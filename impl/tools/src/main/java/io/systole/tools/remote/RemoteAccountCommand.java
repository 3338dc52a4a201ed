package io.systole.tools.remote;

import io.systole.admin.AdminException;
import io.systole.node.access.RemoteAccounts;
import io.systole.tools.command.Command;
import io.systole.tools.command.Context;
import io.systole.tools.command.ExitCode;
import io.systole.tools.command.SecretInput;
import io.systole.tools.command.Usage;
import org.apache.commons.cli.CommandLine;

/** {@code systole remote account}: prints a user's line for the file of remote accounts. */
public final class RemoteAccountCommand implements Command {

  @Override
  public Usage usage() {
    return new Usage("remote account", "USER", "Make an account for access from other machines")
        .description(
            "Asks for a password, or reads it from standard input, and prints the line that admits"
                + " the user. Add it to the file that <remote accounts=\"FILE\"> of each node"
                + " names, which only the daemons' user may read. The password itself is not in"
                + " it.")
        .exampleLine(
            "(umask 077; systole remote account hacluster >>/etc/systole/accounts)",
            "lets tools log in as hacluster");
  }

  @Override
  public ExitCode run(Context context, CommandLine line) throws AdminException {
    String user = context.oneArgument(line, "USER");
    if (user.isEmpty() || user.contains(":") || user.startsWith("#")) {
      throw AdminException.usage(
          "'" + user + "' can't be the name of an account", "Name one without ':' and '#'.");
    }
    String password = SecretInput.read("Password").lines().findFirst().orElse("");
    if (password.isEmpty()) {
      throw AdminException.usage("the password is empty", "Give one.");
    }
    context.terminal().line(RemoteAccounts.line(user, password));
    return ExitCode.OK;
  }
}

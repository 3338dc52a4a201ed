package io.systole.tools.store;

import io.systole.admin.AdminException;
import io.systole.admin.store.StoreAdministration;
import io.systole.admin.store.StoreStatus;
import io.systole.tools.command.Command;
import io.systole.tools.command.Confirmation;
import io.systole.tools.command.Context;
import io.systole.tools.command.ExitCode;
import io.systole.tools.command.Terminal;
import io.systole.tools.command.Usage;
import org.apache.commons.cli.CommandLine;

/** {@code systole store accept}: lets the store go on with a copy that may lack writes. */
public final class StoreConsentCommand implements Command {
  @Override
  public Usage usage() {
    return new Usage("store accept", "", "Let the store go on with a copy that may be old")
        .description(
            "For a store that waits for consent. Make sure that the missing nodes are off."
                + " Writes that only they have are lost for good. The revision jumps ahead, so"
                + " fencing tokens still grow and all clients list again. On a terminal the"
                + " command asks first.")
        .example("--dry-run", "shows the copies in reach")
        .example("--yes", "accepts the newest of them")
        .flag("dry-run", "Show the replicas, and change nothing.")
        .yes();
  }

  @Override
  public ExitCode run(Context context, CommandLine line) throws AdminException {
    context.noArguments(line);
    StoreAdministration store = new StoreAdministration(context);
    Terminal terminal = context.terminal();
    StoreStatus status = store.status();
    new StoreText(terminal).lines(status).forEach(terminal::line);
    if (status.waiting().isEmpty()) {
      terminal.line("The store needs no consent. Nothing was changed.");
    } else if (line.hasOption("dry-run")) {
      terminal.line("Nothing was changed.");
    } else {
      // Prompt only on a terminal. A script gives its consent by running this command.
      if (Confirmation.canAsk() && status.waitsFor("needs-consent")) {
        Confirmation.require(
            line,
            "accept the copy",
            "Give up the writes that only the missing nodes have?",
            "nothing was changed");
      }
      terminal.line("The store serves. Its revision is now " + store.accept() + ".");
    }
    return ExitCode.OK;
  }
}

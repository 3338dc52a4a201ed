package io.systole.tools.store;

import io.systole.admin.AdminException;
import io.systole.admin.store.StoreAdministration;
import io.systole.admin.store.StoreStatus;
import io.systole.setup.backup.BackupArchive;
import io.systole.setup.backup.VerifiedStoreSnapshot;
import io.systole.tools.command.Command;
import io.systole.tools.command.Confirmation;
import io.systole.tools.command.Context;
import io.systole.tools.command.ExitCode;
import io.systole.tools.command.Usage;
import java.nio.file.Path;
import java.util.Locale;
import org.apache.commons.cli.CommandLine;

/** {@code systole store restore}: replaces the contents of the store with a snapshot. */
public final class StoreRestoreCommand implements Command {
  @Override
  public Usage usage() {
    return new Usage("store restore", "FILE", "Replace the contents of the store by a snapshot")
        .description(
            "Takes a file of systole store snapshot, of etcdctl snapshot save against Systole,"
                + " or of systole backup. The whole file is checked first. All replicas get"
                + " its keys and leases, also if the store waits for consent. The revision"
                + " jumps ahead, so fencing tokens still grow and all clients list again.")
        .example("store.snapshot --dry-run", "checks the file")
        .example("store.snapshot --yes", "restores it")
        .flag("dry-run", "Check the file, and change nothing.")
        .yes();
  }

  @Override
  public ExitCode run(Context context, CommandLine line) throws AdminException {
    Path file = Path.of(context.oneArgument(line, "FILE"));
    VerifiedStoreSnapshot saved = BackupArchive.storeIn(file);
    context.terminal().line(file + " has " + saved.text());
    if (line.hasOption("dry-run")) {
      context.terminal().line("Nothing was changed.");
      return ExitCode.OK;
    }
    context.terminal().line(effect(context, saved));
    Confirmation.require(line, "restore the store", "Restore this?", "nothing was changed");
    restore(context, saved);
    return ExitCode.OK;
  }

  /** Describes what the restore will replace, for the user to confirm. */
  public static String effect(Context context, VerifiedStoreSnapshot saved) throws AdminException {
    StoreStatus.Contents now = new StoreAdministration(context).status().contents();
    return String.format(
        Locale.ROOT,
        "store: replace %d keys at revision %d by the %d saved ones",
        now.keys(),
        now.revision(),
        saved.summary().keys());
  }

  public static void restore(Context context, VerifiedStoreSnapshot saved) throws AdminException {
    long revision = saved.restore(context);
    context.terminal().line("The store is restored. Its revision is now " + revision + ".");
  }
}

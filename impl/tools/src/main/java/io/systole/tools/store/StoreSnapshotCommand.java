package io.systole.tools.store;

import io.systole.admin.AdminException;
import io.systole.setup.backup.BackupArchive;
import io.systole.setup.backup.VerifiedStoreSnapshot;
import io.systole.tools.command.Command;
import io.systole.tools.command.Context;
import io.systole.tools.command.ExitCode;
import io.systole.tools.command.Usage;
import java.nio.file.Path;
import org.apache.commons.cli.CommandLine;

/** {@code systole store snapshot}: saves the keys and leases of the store to a file. */
public final class StoreSnapshotCommand implements Command {
  @Override
  public Usage usage() {
    return new Usage("store snapshot", "FILE", "Save the keys and leases of the store")
        .description(
            "Writes the same file as etcdctl snapshot save, with every write that was acknowledged"
                + " before. Writes go on meanwhile. The file has mode 0600, and is not encrypted.")
        .example("store.snapshot", "saves the store")
        .example("before.snapshot --local", "saves this node's copy while the store waits")
        .flag("force", "Replace the file if it is there.")
        .flag("local", "Save this node's copy, which may be old. That needs no quorum.");
  }

  @Override
  public ExitCode run(Context context, CommandLine line) throws AdminException {
    Path file = Path.of(context.oneArgument(line, "FILE"));
    BackupArchive.checkTarget(file, line.hasOption("force"));
    VerifiedStoreSnapshot saved =
        VerifiedStoreSnapshot.save(context, file, line.hasOption("local"));
    context.terminal().line(file + " has " + saved.text());
    return ExitCode.OK;
  }
}

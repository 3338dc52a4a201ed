package io.systole.tools.cluster;

import io.systole.admin.AdminException;
import io.systole.setup.backup.Backup;
import io.systole.setup.backup.BackupArchive;
import io.systole.setup.backup.StoreBackup;
import io.systole.setup.backup.VerifiedStoreSnapshot;
import io.systole.setup.nodes.NodeFiles;
import io.systole.setup.nodes.NodeFilesAndUnits;
import io.systole.tools.command.Command;
import io.systole.tools.command.Context;
import io.systole.tools.command.ExitCode;
import io.systole.tools.command.Terminal;
import io.systole.tools.command.Usage;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Locale;
import java.util.Optional;
import org.apache.commons.cli.CommandLine;

/** {@code systole backup}: saves the cluster's configuration, keys and store in one file. */
final class BackupCommand implements Command {

  @Override
  public Usage usage() {
    return new Usage("backup", "FILE", "Save everything that the cluster needs in one file")
        .description(
            "Saves the configuration, the secrets, the store for applications, and of each node"
                + " corosync.conf, systole.xml, keys, accounts, certificates and the settings of"
                + " SBD. Other nodes are read by ssh. The file is a compressed tar file with mode"
                + " 0600, and is not encrypted.")
        .example("shop.tar.gz", "saves the cluster")
        .flag("force", "Replace the file if it is there.")
        .flag("no-store", "Leave the store for applications out.")
        .value(
            "store-snapshot",
            "FILE",
            "Take this snapshot of the store, as of etcdctl snapshot save.")
        .flag("dry-run", "List the content, and write no file.");
  }

  @Override
  public ExitCode run(Context context, CommandLine line) throws AdminException {
    Path file = Path.of(context.oneArgument(line, "FILE"));
    NodeFilesAndUnits.Finder machines =
        NodeFilesAndUnits.from(context.configuration().node().value());
    Optional<String> given = Optional.ofNullable(line.getOptionValue("store-snapshot"));
    if (given.isPresent() && line.hasOption("no-store")) {
      throw AdminException.usage("--no-store contradicts --store-snapshot", "Give one of them.");
    }
    Backup backup = Backup.of(context, machines, Instant.now());
    if (given.isPresent()) {
      backup = backup.with(Optional.of(VerifiedStoreSnapshot.of(Path.of(given.get()))));
    }
    boolean snapshot =
        given.isEmpty()
            && !line.hasOption("no-store")
            && context.configuration().coordination().isPresent();
    Terminal terminal = context.terminal();
    if (SetupStepPrinter.isDryRun(line)) {
      backup.secrets().forEach(secret -> terminal.line(secret.toString()));
      for (NodeFiles node : backup.nodes()) {
        node.files().forEach(one -> terminal.line(node.node() + ": " + one));
      }
      if (snapshot || given.isPresent()) {
        terminal.line("the keys and leases of the store");
      }
    } else {
      BackupArchive.checkTarget(file, line.hasOption("force"));
      try (StoreBackup store = new StoreBackup(context, file)) {
        backup = snapshot ? backup.with(store.take()) : backup;
        BackupArchive.write(backup, file, line.hasOption("force"));
      }
    }
    SetupStepPrinter.conclude(terminal, line, file + " has " + summary(backup));
    return ExitCode.OK;
  }

  static String summary(Backup backup) {
    int secrets = backup.secrets().size();
    return String.format(
        Locale.ROOT,
        "the configuration of %s at %s, %d %s, %sand the files of %s",
        backup.origin().cluster(),
        backup.origin().time(),
        secrets,
        secrets == 1 ? "secret" : "secrets",
        backup.store().map(store -> store.text() + ", ").orElse(""),
        String.join(", ", backup.nodes().stream().map(NodeFiles::node).toList()));
  }
}

package io.systole.tools.cluster;

import io.systole.admin.AdminException;
import io.systole.admin.store.StoreAdministration;
import io.systole.node.config.DefaultConfiguration;
import io.systole.setup.backup.Backup;
import io.systole.setup.backup.BackupArchive;
import io.systole.setup.backup.ConfigurationRestore;
import io.systole.setup.backup.NodeRestore;
import io.systole.setup.backup.VerifiedStoreSnapshot;
import io.systole.setup.nodes.NodeFilesAndUnits;
import io.systole.setup.nodes.SetupProcedure;
import io.systole.tools.command.ChangeOutput;
import io.systole.tools.command.Command;
import io.systole.tools.command.Confirmation;
import io.systole.tools.command.Context;
import io.systole.tools.command.ExitCode;
import io.systole.tools.command.Terminal;
import io.systole.tools.command.Usage;
import io.systole.tools.store.StoreRestoreCommand;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Optional;
import org.apache.commons.cli.CommandLine;

/** {@code systole restore}: restores a backup onto the cluster or onto new machines. */
final class RestoreCommand implements Command {

  @Override
  public Usage usage() {
    return new Usage("restore", "FILE", "Restore a backup onto the cluster or onto new machines")
        .description(
            "If Systole runs on this node, the command restores the secrets, the store and the"
                + " configuration. It shows the difference and the plan, and asks. Otherwise it"
                + " first writes the files of all nodes by ssh, and starts them. The whole file"
                + " is checked before anything is written. A snapshot of the store is"
                + " restored as by systole store restore.")
        .example("shop.tar.gz --dry-run", "prints the changes")
        .example("shop.tar.gz --yes --wait", "restores, and waits for the services")
        .flag("force", "Accept another cluster's backup, or set a stopped node's CIB aside.")
        .flag("no-store", "Keep the present keys of the store for applications.")
        .flag("skip-offline", "Leave out new machines that can't be reached.")
        .value("self", "NODE", "This node, on a new machine (default: the machine's name).")
        .yes()
        .options(ChangeOutput.options());
  }

  @Override
  public ExitCode run(Context context, CommandLine line) throws AdminException {
    ChangeOutput.checkWait(context, line);
    Path file = Path.of(context.oneArgument(line, "FILE"));
    if (Files.isRegularFile(file)
        && VerifiedStoreSnapshot.isSnapshot(file)
        && !line.hasOption("no-store")) {
      return new StoreRestoreCommand().run(context, line);
    }
    Backup backup = BackupArchive.read(file);
    Terminal terminal = context.terminal();
    terminal.line(file + " has " + BackupCommand.summary(backup));
    boolean running = NodeRestore.isNeedless(context);
    if (!running) {
      restoreNodes(context, line, backup);
      if (SetupStepPrinter.isDryRun(line)) {
        backup
            .store()
            .filter(_ -> !line.hasOption("no-store"))
            .ifPresent(_ -> terminal.line("cluster: restore the store"));
        terminal.line("cluster: restore the configuration");
        SetupStepPrinter.conclude(terminal, line, "");
        return ExitCode.OK;
      }
    }
    return restoreContents(context, line, backup, running);
  }

  /** Restores the store before the configuration, because the resources may use the store. */
  private static ExitCode restoreContents(
      Context context, CommandLine line, Backup backup, boolean running) throws AdminException {
    Terminal terminal = context.terminal();
    ConfigurationRestore restore = new ConfigurationRestore(context, backup);
    ConfigurationRestore.Outlook outlook = restore.preview(line.hasOption("force"), Instant.now());
    for (String node : outlook.foreignNodes()) {
      terminal.err().println("warning: " + node + " is no node of this cluster, and is left out");
    }
    Optional<VerifiedStoreSnapshot> store = store(context, line, backup);
    if (store.isPresent()) {
      if (!running) {
        new StoreAdministration(context).awaitStart(ChangeOutput.limit(context, line));
      }
      terminal.line(StoreRestoreCommand.effect(context, store.get()));
    }
    if (!outlook.changes()) {
      ChangeOutput.unchanged(
          context, "The configuration and the secrets are as in the backup", outlook.preview());
      if (store.isEmpty()) {
        return ChangeOutput.await(context, line, outlook.expectation());
      }
    }
    outlook.secrets().forEach(secret -> terminal.line("~ " + secret));
    if (outlook.changes()) {
      (running ? outlook.preview().lines() : outlook.preview().plan().lines())
          .forEach(terminal::line);
    }
    if (SetupStepPrinter.isDryRun(line)) {
      SetupStepPrinter.conclude(terminal, line, "");
      return ExitCode.OK;
    }
    if (running) {
      confirm(line, "Restore this?");
    }
    if (store.isPresent()) {
      StoreRestoreCommand.restore(context, store.get());
    }
    if (!outlook.changes()) {
      return ChangeOutput.await(context, line, outlook.expectation());
    }
    terminal.line("version " + restore.apply(outlook));
    return ChangeOutput.await(context, line, outlook.expectation());
  }

  private static Optional<VerifiedStoreSnapshot> store(
      Context context, CommandLine line, Backup backup) throws AdminException {
    Optional<VerifiedStoreSnapshot> store = backup.store().filter(_ -> !line.hasOption("no-store"));
    if (store.isPresent() && context.configuration().coordination().isEmpty()) {
      context
          .terminal()
          .err()
          .println("warning: this node has no store, so the saved one is left out");
      return Optional.empty();
    }
    return store;
  }

  private static void restoreNodes(Context context, CommandLine line, Backup backup)
      throws AdminException {
    String self = backup.member(line.getOptionValue("self", DefaultConfiguration::hostName));
    NodeRestore.Request request =
        new NodeRestore.Request(
            line.hasOption("force"),
            line.hasOption("skip-offline"),
            ChangeOutput.limit(context, line));
    SetupProcedure procedure =
        new NodeRestore(context, backup, NodeFilesAndUnits.from(self)).plan(request);
    if (!SetupStepPrinter.isDryRun(line)) {
      confirm(line, "Set up " + String.join(", ", backup.members()) + ", and start the services?");
    }
    SetupStepPrinter.follow(procedure, context.terminal(), line);
  }

  private static void confirm(CommandLine line, String question) throws AdminException {
    Confirmation.require(line, "restore the backup", question, "nothing was changed");
  }
}

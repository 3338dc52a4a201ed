package io.systole.tools.cluster;

import io.systole.admin.AdminException;
import io.systole.scheduler.state.Node;
import io.systole.setup.nodes.DebOrRpmPackage;
import io.systole.setup.nodes.RollingUpdate;
import io.systole.tools.command.ChangeOutput;
import io.systole.tools.command.Command;
import io.systole.tools.command.Context;
import io.systole.tools.command.ExitCode;
import io.systole.tools.command.Usage;
import org.apache.commons.cli.CommandLine;

/** {@code systole cluster update}: installs a package on one node after another. */
final class UpdateCommand implements Command {

  @Override
  public Usage usage() {
    return new Usage("cluster update", "", "Install a package on all nodes, one after the other")
        .description(
            "Each node is drained, stopped, updated, started and put back into"
                + " service. The command stops at the first problem; run it again to"
                + " continue. It needs ssh to the other nodes as root.")
        .example("--with systole_0.3.0_amd64.deb", "updates the cluster")
        .value("with", "PACKAGE", "The .deb or .rpm file.")
        .option(SetupStepPrinter.timeout())
        .option(SetupStepPrinter.dryRun())
        .flag("force", "Go on although a service has to pause.");
  }

  @Override
  public ExitCode run(Context context, CommandLine line) throws AdminException {
    context.noArguments(line);
    DebOrRpmPackage software = DebOrRpmPackage.read(line.getOptionValue("with", ""));
    RollingUpdate update =
        new RollingUpdate(
            context, software, ChangeOutput.limit(context, line), line.hasOption("force"));
    if (SetupStepPrinter.isDryRun(line)) {
      for (Node node : update.remaining()) {
        context.terminal().line(node.name() + ": drain, install, return");
        SetupStepPrinter.printDrain(context, node.name());
      }
    } else {
      update.run(context.terminal()::line);
    }
    SetupStepPrinter.conclude(
        context.terminal(), line, "all nodes have " + software.file().getFileName());
    return ExitCode.OK;
  }
}

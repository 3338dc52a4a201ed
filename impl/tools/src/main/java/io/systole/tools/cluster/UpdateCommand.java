package io.systole.tools.cluster;

import io.systole.admin.AdminException;
import io.systole.scheduler.state.Node;
import io.systole.setup.nodes.NodePackage;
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
        .option(ClusterProcedureOutput.timeout())
        .option(ClusterProcedureOutput.dryRun())
        .flag("force", "Go on although a service has to pause.");
  }

  @Override
  public ExitCode run(Context context, CommandLine line) throws AdminException {
    context.noArguments(line);
    NodePackage software = NodePackage.read(line.getOptionValue("with", ""));
    RollingUpdate update =
        new RollingUpdate(
            context, software, ChangeOutput.limit(context, line), line.hasOption("force"));
    if (ClusterProcedureOutput.isDryRun(line)) {
      for (Node node : update.remaining()) {
        context.terminal().line(node.name() + ": drain, install, return");
        ClusterProcedureOutput.printDrain(context, node.name());
      }
    } else {
      update.run(context.terminal()::line);
    }
    ClusterProcedureOutput.conclude(
        context.terminal(), line, "all nodes have " + software.file().getFileName());
    return ExitCode.OK;
  }
}

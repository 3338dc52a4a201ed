package io.systole.tools.cluster;

import io.systole.admin.AdminException;
import io.systole.setup.nodes.NodeFilesAndUnits;
import io.systole.setup.nodes.NodeRemoval;
import io.systole.tools.command.ChangeOutput;
import io.systole.tools.command.Command;
import io.systole.tools.command.Context;
import io.systole.tools.command.ExitCode;
import io.systole.tools.command.Usage;
import org.apache.commons.cli.CommandLine;

/** {@code systole node remove}: removes a node from the running cluster. */
final class NodeRemoveCommand implements Command {

  @Override
  public Usage usage() {
    return new Usage("node remove", "NODE", "Remove a node from the running cluster")
        .description(
            "Stops the node, deletes its keys and secrets, changes corosync.conf on all other"
                + " nodes, and deletes the node with its location constraints and fencing levels"
                + " from the CIB. Drain the node first; a lost node must have been fenced. All"
                + " nodes need ssh as root. The same command continues after an interruption.")
        .example("node4 --dry-run", "prints the steps")
        .example("node4", "removes node4")
        .flag("skip-offline", "Go on although other offline nodes can't be reached.")
        .option(SetupStepPrinter.dryRun())
        .option(SetupStepPrinter.timeout());
  }

  @Override
  public ExitCode run(Context context, CommandLine line) throws AdminException {
    String node = context.oneArgument(line, "NODE");
    NodeRemoval.Request request =
        new NodeRemoval.Request(
            node, line.hasOption("skip-offline"), ChangeOutput.limit(context, line));
    NodeFilesAndUnits.Finder machines =
        NodeFilesAndUnits.from(context.configuration().node().value());
    SetupStepPrinter.follow(
        new NodeRemoval(context, machines, request).plan(), context.terminal(), line);
    SetupStepPrinter.conclude(context.terminal(), line, node + " has left the cluster");
    return ExitCode.OK;
  }
}

package io.systole.tools.cluster;

import com.google.common.collect.ImmutableList;
import io.systole.admin.AdminException;
import io.systole.setup.nodes.NewClusterSettings;
import io.systole.setup.nodes.NodeAddition;
import io.systole.setup.nodes.NodeFilesAndUnits;
import io.systole.setup.nodes.SetupProcedure;
import io.systole.tools.command.ChangeOutput;
import io.systole.tools.command.Command;
import io.systole.tools.command.Context;
import io.systole.tools.command.ExitCode;
import io.systole.tools.command.Usage;
import org.apache.commons.cli.CommandLine;

/** {@code systole node add}: adds a node to the running cluster. */
final class NodeAddCommand implements Command {

  @Override
  public Usage usage() {
    return new Usage("node add", "NAME=ADDRESS[+ADDRESS]", "Add a node to the running cluster")
        .description(
            "Gives the machine corosync.conf, systole.xml, keys and secrets, changes corosync.conf"
                + " on all nodes, and starts the new one. No running service is moved: if one would"
                + " move, the node begins in standby. The machine needs the package, and all nodes"
                + " need ssh as root. The same command continues after an interruption, and sets up"
                + " a node whose machine was installed anew.")
        .example("node4=192.0.2.14 --dry-run", "prints the steps")
        .example("node4=192.0.2.14", "adds node4")
        .flag("standby", "Let the node begin in standby.")
        .flag("force", "Replace the files of another cluster on the machine.")
        .option(SetupStepPrinter.dryRun())
        .option(SetupStepPrinter.timeout());
  }

  @Override
  public ExitCode run(Context context, CommandLine line) throws AdminException {
    ImmutableList<NewClusterSettings.Place> places =
        NewClusterSettings.places(context.oneArgument(line, "NAME=ADDRESS"));
    if (places.size() > 1) {
      throw AdminException.usage("several nodes are given", "Add one node after another.");
    }
    NewClusterSettings.Place place = places.getFirst();
    NodeAddition.Request request =
        new NodeAddition.Request(
            place,
            line.hasOption("standby"),
            line.hasOption("force"),
            ChangeOutput.limit(context, line));
    NodeFilesAndUnits.Finder machines =
        NodeFilesAndUnits.from(context.configuration().node().value());
    SetupProcedure procedure = new NodeAddition(context, machines, request).plan();
    if (procedure.steps().isEmpty()) {
      context.terminal().line(place.node() + " is a node of the cluster already");
      return ExitCode.OK;
    }
    SetupStepPrinter.follow(procedure, context.terminal(), line);
    SetupStepPrinter.conclude(context.terminal(), line, place.node() + " has joined the cluster");
    return ExitCode.OK;
  }
}

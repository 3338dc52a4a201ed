package io.systole.tools.cluster;

import static io.systole.tools.command.LongOptions.flag;

import com.google.common.collect.ImmutableList;
import io.systole.admin.AdminException;
import io.systole.setup.nodes.NodeMachine;
import io.systole.setup.nodes.NodeRemoval;
import io.systole.tools.command.ChangeOutput;
import io.systole.tools.command.Command;
import io.systole.tools.command.Context;
import io.systole.tools.command.ExitCode;
import org.apache.commons.cli.CommandLine;
import org.apache.commons.cli.Options;

/** {@code systole node remove}. */
final class NodeRemoveCommand implements Command {

  @Override
  public Usage usage() {
    return new Usage(
        "node remove",
        "NODE",
        "Remove a node from the running cluster",
        "Stops the node, deletes its keys and secrets, changes corosync.conf on all other nodes,"
            + " and deletes the node with its location constraints and fencing levels from the CIB."
            + " Drain the node first; a lost node must have been fenced. All nodes need ssh as"
            + " root. The same command continues after an interruption.",
        ImmutableList.of(
            new Example("systole node remove node4 --dry-run", "prints the steps"),
            new Example("systole node remove node4", "removes node4")),
        new Options()
            .addOption(flag("skip-offline", "Go on although other offline nodes can't be reached."))
            .addOption(Procedures.dryRun())
            .addOption(Procedures.timeout()));
  }

  @Override
  public ExitCode run(Context context, CommandLine line) throws AdminException {
    String node = context.oneArgument(line, "NODE");
    NodeRemoval.Request request =
        new NodeRemoval.Request(
            node, line.hasOption("skip-offline"), ChangeOutput.limit(context, line));
    NodeMachine.Finder machines = NodeMachine.from(context.configuration().node().value());
    Procedures.follow(new NodeRemoval(context, machines, request).plan(), context.terminal(), line);
    Procedures.conclude(context.terminal(), line, node + " has left the cluster");
    return ExitCode.OK;
  }
}

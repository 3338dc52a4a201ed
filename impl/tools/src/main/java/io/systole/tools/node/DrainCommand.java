package io.systole.tools.node;

import io.systole.admin.AdminException;
import io.systole.admin.catalog.ResourceAndNodeActions;
import io.systole.admin.change.Action;
import io.systole.admin.change.Changes;
import io.systole.admin.cib.CibFragments;
import io.systole.admin.nodes.Drain;
import io.systole.admin.nodes.NodeActions;
import io.systole.tools.command.ActionSyntax;
import io.systole.tools.command.ChangeOutput;
import io.systole.tools.command.Command;
import io.systole.tools.command.Context;
import io.systole.tools.command.ExitCode;
import io.systole.tools.command.Usage;
import io.systole.xml.Element;
import java.time.Duration;
import java.time.Instant;
import org.apache.commons.cli.CommandLine;

/** {@code systole node drain} moves all resources off a node; {@code undrain} lets them return. */
record DrainCommand(boolean drains) implements Command {

  private static final String TIMEOUT = "How long to wait (default: 600).";

  @Override
  public Usage usage() {
    if (!drains) {
      return new Usage("node undrain", "[NODE]", "Put a drained node back into service")
          .description("Ends its standby and waits until the cluster is idle.")
          .example("node2", "lets node2 run resources")
          .value("timeout", "SECONDS", TIMEOUT)
          .option(ChangeOutput.dryRunOption());
    }
    return ActionSyntax.usage(ResourceAndNodeActions.DRAIN)
        .description(
            "Shows what will move. It refuses with status 107 if a service would"
                + " stop or the other nodes would lose quorum. Otherwise it puts the node"
                + " in standby and waits until the node is empty.")
        .example("node2 --dry-run", "answers whether node2 may go down now")
        .value("timeout", "SECONDS", TIMEOUT)
        .flag("dry-run", "Answer and change nothing.");
  }

  @Override
  public ExitCode run(Context context, CommandLine line) throws AdminException {
    String named = ActionSyntax.ownNode(context, line);
    String node = CibFragments.knownNode(context.cluster().query(""), named);
    Drain drain = new Drain(context, node, context.seconds(line, "timeout", Drain.DEFAULT_LIMIT));
    if (!drains && line.hasOption(ChangeOutput.DRY_RUN)) {
      return ChangeOutput.preview(context, NodeActions.set(node, NodeActions.STANDBY, false));
    }
    boolean dry = line.hasOption(ChangeOutput.DRY_RUN);
    Action<String> action =
        drain.action(
            drains,
            line.hasOption(ResourceAndNodeActions.FORCE.option()) && !dry,
            outlook -> {
              outlook.moves().forEach(context.terminal()::line);
              outlook
                  .obstacles()
                  .forEach(obstacle -> context.terminal().line("problem: " + obstacle));
            });
    if (dry) {
      Element _ = Changes.onCopy(context, context.cib().query(""), action);
      new Drain(context, node, Duration.ZERO).awaitReplicas(false);
      context.terminal().line(node + " can be drained and taken down");
    } else {
      var _ = Changes.apply(context, action, Instant.now(), _ -> {});
      context.terminal().line(node + (drains ? " is drained" : " is in service"));
    }
    return ExitCode.OK;
  }
}

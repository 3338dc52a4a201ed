package io.systole.tools.node;

import com.google.common.collect.ImmutableList;
import io.systole.admin.AdminException;
import io.systole.admin.catalog.ActionDescription;
import io.systole.admin.catalog.ResourceAndNodeActions;
import io.systole.admin.change.Action;
import io.systole.admin.nodes.NodeActions;
import io.systole.setup.nodes.LocalSupervisorControl;
import io.systole.tools.command.CatalogActionCommand;
import io.systole.tools.command.ChangeOutput;
import io.systole.tools.command.Command;
import io.systole.tools.command.Context;
import io.systole.tools.command.ExitCode;
import io.systole.tools.command.Usage;
import java.util.List;
import org.apache.commons.cli.CommandLine;

/** {@code systole node ...}: starts, stops and drains nodes. */
public final class NodeCommands {

  private NodeCommands() {}

  public static ImmutableList<Command> all() {
    return ImmutableList.of(
        new Start(),
        new Stop(),
        new DrainCommand(true),
        new DrainCommand(false),
        attribute(ResourceAndNodeActions.STANDBY, "standby", "true"),
        attribute(ResourceAndNodeActions.UNSTANDBY, "standby", "false"),
        attribute(ResourceAndNodeActions.MAINTENANCE, "maintenance", "true"),
        attribute(ResourceAndNodeActions.READY, "maintenance", "false"));
  }

  private static Command attribute(
      ActionDescription<Action<String>> described, String attribute, String value) {
    return new CatalogActionCommand<>(
        described,
        usage ->
            usage
                .description(
                    "Sets the node attribute "
                        + attribute
                        + " to "
                        + value
                        + ", and forgets what was set until the node leaves. Without NODE"
                        + " it is the node that this machine is.")
                .example("node2", described.summary()),
        (_, node) -> List.of(node + ": " + attribute + "=" + value));
  }

  private static final class Start implements Command {
    @Override
    public Usage usage() {
      return new Usage("node start", "", "Start Systole on this node")
          .description(
              "Starts the supervisor with this node's configuration and waits until the node's"
                  + " daemons answer. Where the unit systole exists, systemd starts it.")
          .example("", "starts the node that this machine is")
          .example("--config demo/node2/systole.xml", "starts another node");
    }

    @Override
    public ExitCode run(Context context, CommandLine line) throws AdminException {
      context.noArguments(line);
      LocalSupervisorControl node = new LocalSupervisorControl(context.configuration());
      if (node.isRunning()) {
        context.terminal().line(node.name() + " is running already");
        return ExitCode.OK;
      }
      node.start();
      context.terminal().line(node.name() + " has started");
      return ExitCode.OK;
    }
  }

  private static final class Stop implements Command {
    @Override
    public Usage usage() {
      return new Usage("node stop", "", "Stop Systole on this node in order")
          .description(
              "The node's resources are stopped or moved first, so that nobody has to fence it.")
          .example("", "stops the node that this machine is")
          .option(ChangeOutput.dryRunOption());
    }

    @Override
    public ExitCode run(Context context, CommandLine line) throws AdminException {
      context.noArguments(line);
      LocalSupervisorControl node = new LocalSupervisorControl(context.configuration());
      if (line.hasOption(ChangeOutput.DRY_RUN)) {
        return ChangeOutput.preview(context, NodeActions.asIfStopping(node.name()));
      }
      if (!node.isRunning()) {
        context.terminal().line(node.name() + " is not running");
        return ExitCode.OK;
      }
      node.stop(context.caller().notices());
      context.terminal().line(node.name() + " has stopped");
      return ExitCode.OK;
    }
  }
}

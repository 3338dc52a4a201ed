package io.systole.tools.node;

import com.google.common.collect.ImmutableList;
import io.systole.admin.AdminException;
import io.systole.admin.catalog.ActionDescription;
import io.systole.admin.catalog.ControlActions;
import io.systole.admin.change.Action;
import io.systole.admin.nodes.NodeActions;
import io.systole.setup.nodes.NodeProcess;
import io.systole.tools.command.ActionSyntax;
import io.systole.tools.command.ChangeOutput;
import io.systole.tools.command.ChangingCommand;
import io.systole.tools.command.Command;
import io.systole.tools.command.Command.Example;
import io.systole.tools.command.Command.Usage;
import io.systole.tools.command.Context;
import io.systole.tools.command.ExitCode;
import org.apache.commons.cli.CommandLine;
import org.apache.commons.cli.Options;

/** {@code systole node ...}: starting, stopping and emptying nodes. */
public final class NodeCommands {

  private NodeCommands() {}

  public static ImmutableList<Command> all() {
    return ImmutableList.of(
        new Start(),
        new Stop(),
        new DrainCommand(true),
        new DrainCommand(false),
        new Attribute(ControlActions.STANDBY, "standby", "true"),
        new Attribute(ControlActions.UNSTANDBY, "standby", "false"),
        new Attribute(ControlActions.MAINTENANCE, "maintenance", "true"),
        new Attribute(ControlActions.READY, "maintenance", "false"));
  }

  private static final class Start implements Command {
    @Override
    public Usage usage() {
      return new Usage(
          "node start",
          "",
          "Start Systole on this node",
          "Starts the supervisor with this node's configuration and waits until the node's daemons"
              + " answer. Where the unit systole exists, systemd starts it.",
          ImmutableList.of(
              new Example("systole node start", "starts the node that this machine is"),
              new Example(
                  "systole node start --config demo/node2/systole.xml", "starts another node")),
          new Options());
    }

    @Override
    public ExitCode run(Context context, CommandLine line) throws AdminException {
      context.noArguments(line);
      NodeProcess node = new NodeProcess(context.configuration());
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
      return new Usage(
          "node stop",
          "",
          "Stop Systole on this node in order",
          "The node's resources are stopped or moved first, so that nobody has to fence it.",
          ImmutableList.of(new Example("systole node stop", "stops the node that this machine is")),
          new Options().addOption(ChangeOutput.dryRunOption()));
    }

    @Override
    public ExitCode run(Context context, CommandLine line) throws AdminException {
      context.noArguments(line);
      NodeProcess node = new NodeProcess(context.configuration());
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

  /** Sets a node attribute that lasts. */
  private record Attribute(
      ActionDescription<Action<String>> described, String attribute, String value)
      implements ChangingCommand<String> {
    @Override
    public Usage usage() {
      return ActionSyntax.usage(described)
          .description(
              "Sets the node attribute "
                  + attribute
                  + " to "
                  + value
                  + ", and forgets what was set until the node leaves. Without NODE"
                  + " it is the node that this machine is.")
          .example("node2", described.summary())
          .build();
    }

    @Override
    public Action<String> action(Context context, CommandLine line) throws AdminException {
      return ActionSyntax.action(described, context, line);
    }

    @Override
    public void print(Context context, CommandLine line, String node) {
      context.terminal().line(node + ": " + attribute + "=" + value);
    }
  }
}

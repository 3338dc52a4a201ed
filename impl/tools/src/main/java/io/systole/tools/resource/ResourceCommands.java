package io.systole.tools.resource;

import com.google.common.base.Ascii;
import com.google.common.collect.ImmutableList;
import io.systole.admin.AdminException;
import io.systole.admin.actions.Cleanup;
import io.systole.admin.actions.ResourceControl;
import io.systole.admin.actions.SwitchoverRoute;
import io.systole.admin.catalog.ActionDescription;
import io.systole.admin.catalog.ControlActions;
import io.systole.admin.change.Action;
import io.systole.tools.command.ActionSyntax;
import io.systole.tools.command.ChangingCommand;
import io.systole.tools.command.Command;
import io.systole.tools.command.Command.Usage;
import io.systole.tools.command.Context;
import io.systole.tools.command.UsageBuilder;
import java.util.List;
import org.apache.commons.cli.CommandLine;

/** The commands that start, stop, move and clean up resources. */
public final class ResourceCommands {

  private ResourceCommands() {}

  public static ImmutableList<Command> all() {
    return ImmutableList.of(
        new SetMeta(ControlActions.START, "target-role", "Started"),
        new SetMeta(ControlActions.STOP, "target-role", "Stopped"),
        new SetMeta(ControlActions.MANAGE, "is-managed", "true"),
        new SetMeta(ControlActions.UNMANAGE, "is-managed", "false"),
        new Place(ControlActions.MOVE, "INFINITY"),
        new Place(ControlActions.BAN, "-INFINITY"),
        new Clear(),
        new CleanUp(),
        new Refresh(),
        new SwitchOver(),
        new RestartCommand());
  }

  private record SetMeta(ActionDescription<Action<String>> described, String name, String value)
      implements ChangingCommand<String> {
    @Override
    public Usage usage() {
      return ActionSyntax.usage(described)
          .description("Sets the meta-attribute " + name + " to " + value + ".")
          .example("web", described.name() + "s web")
          .build();
    }

    @Override
    public Action<String> action(Context context, CommandLine line) throws AdminException {
      return ActionSyntax.action(described, context, line);
    }

    @Override
    public void print(Context context, CommandLine line, String id) {
      context
          .terminal()
          .line(
              name.equals("target-role")
                  ? id + " is asked to be " + value
                  : id + " is " + described.name() + "d");
    }
  }

  /** Makes a location constraint of the name that Pacemaker's tools use. */
  private record Place(ActionDescription<Action<ResourceControl.Placed>> described, String score)
      implements ChangingCommand<ResourceControl.Placed> {
    @Override
    public Usage usage() {
      boolean moves = described.equals(ControlActions.MOVE);
      UsageBuilder usage =
          ActionSyntax.usage(described)
              .description(
                  "Makes a location constraint with the score "
                      + score
                      + ". It stays until 'systole resource clear RESOURCE', or for the"
                      + " time of --for."
                      + (moves
                          ? " Without NODE, the resource is banned from the node on which it runs."
                          : ""))
              .example("web node2", Ascii.toLowerCase(described.summary()))
              .example("web node2 --for 1h", "the same for one hour");
      return (moves ? usage.example("web", "moves web to the best other node") : usage).build();
    }

    @Override
    public Action<ResourceControl.Placed> action(Context context, CommandLine line)
        throws AdminException {
      return ActionSyntax.action(described, context, line);
    }

    @Override
    public void print(Context context, CommandLine line, ResourceControl.Placed placed) {
      context.terminal().line("made constraint " + placed.constraint());
      placed.explanation().forEach(context.terminal()::line);
    }
  }

  private static final class Clear implements ChangingCommand<List<String>> {
    @Override
    public Usage usage() {
      return ActionSyntax.usage(ControlActions.CLEAR)
          .description(
              "Removes the location constraints of the resource whose id begins with cli-.")
          .example("web", "web may run anywhere again")
          .build();
    }

    @Override
    public Action<List<String>> action(Context context, CommandLine line) throws AdminException {
      return ActionSyntax.action(ControlActions.CLEAR, context, line);
    }

    @Override
    public void print(Context context, CommandLine line, List<String> removed) {
      removed.forEach(id -> context.terminal().line("removed " + id));
      if (removed.isEmpty()) {
        context
            .terminal()
            .line(
                "nothing to clear: no constraint of "
                    + line.getArgList().getFirst()
                    + " begins with cli-");
      }
    }
  }

  private static final class CleanUp implements ChangingCommand<Cleanup.Cleaned> {
    @Override
    public Usage usage() {
      return ActionSyntax.usage(ControlActions.CLEANUP)
          .description(
              "Removes its fail counts and failed operations, on one node or on all, and probes it"
                  + " again. The whole group or clone is cleaned up, as by crm_resource --cleanup.")
          .example("web node2", "forgets web's failures on node2")
          .example("", "forgets the failures of all resources")
          .build();
    }

    @Override
    public Action<Cleanup.Cleaned> action(Context context, CommandLine line) throws AdminException {
      return ActionSyntax.action(ControlActions.CLEANUP, context, line);
    }

    @Override
    public void print(Context context, CommandLine line, Cleanup.Cleaned cleaned) {
      if (line.getArgList().isEmpty()) {
        context
            .terminal()
            .line("Cleaned up all resources on " + String.join(", ", cleaned.nodes()));
        return;
      }
      cleaned.lines().forEach(context.terminal()::line);
      if (cleaned.attributes() > 0) {
        context
            .terminal()
            .line(
                "cleared "
                    + cleaned.attributes()
                    + " failure attributes of "
                    + line.getArgList().getFirst());
      }
    }
  }

  private static final class RestartCommand implements ChangingCommand<String> {
    @Override
    public Usage usage() {
      return ActionSyntax.usage(ControlActions.RESTART)
          .description(
              "Resources that depend on it are restarted too. Of a clone, NODE names one instance.")
          .example("web", "restarts web, and ends when it runs again")
          .build();
    }

    @Override
    public Action<String> action(Context context, CommandLine line) throws AdminException {
      return ActionSyntax.action(ControlActions.RESTART, context, line);
    }

    @Override
    public void print(Context context, CommandLine line, String id) {
      context.terminal().line(id + " was restarted");
    }
  }

  private static final class Refresh implements ChangingCommand<Cleanup.Cleaned> {

    @Override
    public Usage usage() {
      return ActionSyntax.usage(ControlActions.REFRESH)
          .description(
              "The cluster forgets what it knows of the resource, also its failures,"
                  + " and asks the agent for its state. Use it after you have started or"
                  + " stopped something by hand. The whole group or clone is probed; without"
                  + " RESOURCE, all are.")
          .example("web node2", "probes web on node2")
          .example("--wait", "probes all resources, and reports their states")
          .build();
    }

    @Override
    public Action<Cleanup.Cleaned> action(Context context, CommandLine line) throws AdminException {
      return ActionSyntax.action(ControlActions.REFRESH, context, line);
    }

    @Override
    public void print(Context context, CommandLine line, Cleanup.Cleaned cleaned) {
      context
          .terminal()
          .line(
              "Probing "
                  + (line.getArgList().isEmpty()
                      ? "all resources"
                      : String.join(", ", cleaned.resources()))
                  + " on "
                  + String.join(", ", cleaned.nodes()));
    }
  }

  private static final class SwitchOver implements ChangingCommand<SwitchoverRoute> {

    @Override
    public Usage usage() {
      return ActionSyntax.usage(ControlActions.SWITCHOVER)
          .description(
              "Demotes the promoted instance, promotes the one on NODE, and waits for"
                  + " both. Without NODE it takes the replica with the best promotion score."
                  + " It is refused if the replica does not run, if its agent finds it unfit,"
                  + " or if a constraint would move the role back. No constraint stays"
                  + " behind.")
          .example("db-clone node2", "makes node2 the primary")
          .example("db-clone --dry-run", "shows which replica it would be, and what moves along")
          .build();
    }

    @Override
    public Action<SwitchoverRoute> action(Context context, CommandLine line) throws AdminException {
      return ActionSyntax.action(ControlActions.SWITCHOVER, context, line);
    }

    @Override
    public void print(Context context, CommandLine line, SwitchoverRoute route) {
      context
          .terminal()
          .line(
              route.cloneId()
                  + " is promoted on "
                  + route.to()
                  + (route.isDone() ? " already" : " instead of " + route.from()));
    }
  }
}

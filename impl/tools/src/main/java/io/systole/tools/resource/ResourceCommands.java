package io.systole.tools.resource;

import com.google.common.base.Ascii;
import com.google.common.collect.ImmutableList;
import io.systole.admin.actions.BasicResourceActions;
import io.systole.admin.actions.ResourceFailureCleanup;
import io.systole.admin.catalog.ActionDescription;
import io.systole.admin.catalog.ResourceAndNodeActions;
import io.systole.admin.change.Action;
import io.systole.tools.command.CatalogActionCommand;
import io.systole.tools.command.Command;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** The commands that start, stop, move and clean up resources. */
public final class ResourceCommands {

  private ResourceCommands() {}

  public static ImmutableList<Command> all() {
    return ImmutableList.of(
        setMeta(ResourceAndNodeActions.START, "target-role", "Started"),
        setMeta(ResourceAndNodeActions.STOP, "target-role", "Stopped"),
        setMeta(ResourceAndNodeActions.MANAGE, "is-managed", "true"),
        setMeta(ResourceAndNodeActions.UNMANAGE, "is-managed", "false"),
        place(ResourceAndNodeActions.MOVE, "INFINITY"),
        place(ResourceAndNodeActions.BAN, "-INFINITY"),
        clear(),
        cleanup(),
        refresh(),
        switchover(),
        restart());
  }

  private static Command setMeta(
      ActionDescription<Action<String>> described, String name, String value) {
    return new CatalogActionCommand<>(
        described,
        usage ->
            usage
                .description("Sets the meta-attribute " + name + " to " + value + ".")
                .example("web", described.name() + "s web"),
        (_, id) ->
            List.of(
                name.equals("target-role")
                    ? id + " is asked to be " + value
                    : id + " is " + described.name() + "d"));
  }

  /** Builds the command "move" or "ban". Its constraint gets the same id as in Pacemaker. */
  private static Command place(
      ActionDescription<Action<BasicResourceActions.Placed>> described, String score) {
    boolean moves = described.equals(ResourceAndNodeActions.MOVE);
    return new CatalogActionCommand<>(
        described,
        usage -> {
          usage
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
          return moves ? usage.example("web", "moves web to the best other node") : usage;
        },
        (_, placed) ->
            Stream.concat(
                    Stream.of("made constraint " + placed.constraint()),
                    placed.explanation().stream())
                .toList());
  }

  private static Command clear() {
    return new CatalogActionCommand<>(
        ResourceAndNodeActions.CLEAR,
        usage ->
            usage
                .description(
                    "Removes the location constraints of the resource whose id begins with cli-.")
                .example("web", "web may run anywhere again"),
        (arguments, removed) ->
            removed.isEmpty()
                ? List.of(
                    "nothing to clear: no constraint of "
                        + arguments.getFirst()
                        + " begins with cli-")
                : removed.stream().map("removed "::concat).toList());
  }

  private static Command cleanup() {
    return new CatalogActionCommand<>(
        ResourceAndNodeActions.CLEANUP,
        usage ->
            usage
                .description(
                    "Removes its fail counts and failed operations, on one node or on all, and"
                        + " probes it again. The whole group or clone is cleaned up, as by"
                        + " crm_resource --cleanup.")
                .example("web node2", "forgets web's failures on node2")
                .example("", "forgets the failures of all resources"),
        ResourceCommands::cleaned);
  }

  private static List<String> cleaned(
      List<String> arguments, ResourceFailureCleanup.Cleaned cleaned) {
    if (arguments.isEmpty()) {
      return List.of("Cleaned up all resources on " + String.join(", ", cleaned.nodes()));
    }
    List<String> lines = new ArrayList<>(cleaned.lines());
    if (cleaned.attributes() > 0) {
      lines.add(
          "cleared " + cleaned.attributes() + " failure attributes of " + arguments.getFirst());
    }
    return List.copyOf(lines);
  }

  private static Command restart() {
    return new CatalogActionCommand<>(
        ResourceAndNodeActions.RESTART,
        usage ->
            usage
                .description(
                    "Resources that depend on it are restarted too. Of a clone, NODE names one"
                        + " instance.")
                .example("web", "restarts web, and ends when it runs again"),
        (_, id) -> List.of(id + " was restarted"));
  }

  private static Command refresh() {
    return new CatalogActionCommand<>(
        ResourceAndNodeActions.REFRESH,
        usage ->
            usage
                .description(
                    "The cluster forgets what it knows of the resource, also its failures,"
                        + " and asks the agent for its state. Use it after you have started or"
                        + " stopped something by hand. The whole group or clone is probed; without"
                        + " RESOURCE, all are.")
                .example("web node2", "probes web on node2")
                .example("--wait", "probes all resources, and reports their states"),
        (arguments, cleaned) ->
            List.of(
                "Probing "
                    + (arguments.isEmpty()
                        ? "all resources"
                        : String.join(", ", cleaned.resources()))
                    + " on "
                    + String.join(", ", cleaned.nodes())));
  }

  private static Command switchover() {
    return new CatalogActionCommand<>(
        ResourceAndNodeActions.SWITCHOVER,
        usage ->
            usage
                .description(
                    "Demotes the promoted instance, promotes the one on NODE, and waits for"
                        + " both. Without NODE it takes the replica with the best promotion score."
                        + " It is refused if the replica does not run, if its agent finds it unfit,"
                        + " or if a constraint would move the role back. No constraint stays"
                        + " behind.")
                .example("db-clone node2", "makes node2 the primary")
                .example(
                    "db-clone --dry-run", "shows which replica it would be, and what moves along"),
        (_, route) ->
            List.of(
                route.cloneId()
                    + " is promoted on "
                    + route.to()
                    + (route.isDone() ? " already" : " instead of " + route.from())));
  }
}

package io.systole.console.actions;

import com.google.common.collect.ImmutableList;
import io.systole.admin.AdminException;
import io.systole.admin.access.CibFragments;
import io.systole.admin.actions.Cleanup;
import io.systole.admin.actions.ResourceControl;
import io.systole.admin.actions.Restart;
import io.systole.admin.actions.Revert;
import io.systole.admin.change.Action;
import io.systole.admin.change.Outcome;
import io.systole.admin.nodes.Drain;
import io.systole.admin.nodes.NodeActions;
import io.systole.admin.nodes.NodeFencing;
import io.systole.console.http.Fields;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** The table of all actions of the console. */
public final class Actions {

  private static final String RESOURCE = "resource";
  private static final String NODE = "node";
  private static final String FORCE = "force";
  private static final Duration FENCING = Duration.ofSeconds(60);

  public static final ImmutableList<ActionType> ALL =
      ImmutableList.of(
          place("move", "Move a resource to a node"),
          place("ban", "Keep a resource away from a node"),
          new ActionType(
              "clear", "Remove the moves and bans of a resource", RESOURCE, Actions::clear),
          role("start", "Started", "Let a resource run"),
          role("stop", "Stopped", "Stop a resource and keep it stopped"),
          new ActionType(
              "restart", "Stop a resource and start it again", "resource node?", Actions::restart),
          new ActionType(
              "cleanup", "Forget the failures of a resource", "resource node?", Actions::cleanup),
          node("standby", NodeActions.STANDBY, true, "Move all resources off a node"),
          node("unstandby", NodeActions.STANDBY, false, "Let resources run on a node again"),
          node("maintenance", NodeActions.MAINTENANCE, true, "Leave the resources of a node alone"),
          node("ready", NodeActions.MAINTENANCE, false, "Manage the resources of a node again"),
          new ActionType(
              "drain", "Empty a node if that is safe, and wait", "node force!", Actions::drain),
          new ActionType(
              "fence", "Reboot or power off a node", "node action? confirm?", Actions::fence),
          new ActionType(
              "create-resource",
              "Create a resource",
              "resource agent parameter= meta= utilization= operation* group? clone! promotable!"
                  + " force!",
              Edits::create),
          new ActionType(
              "update-resource",
              "Change the settings of a resource",
              "resource parameter= meta= utilization= operation* force!",
              Edits::update),
          new ActionType(
              "delete-resource", "Stop a resource and delete it", RESOURCE, Edits::delete),
          new ActionType(
              "add-constraint",
              "Add a constraint",
              "type subject* rule? setting=",
              Edits::addConstraint),
          new ActionType(
              "delete-constraint", "Delete a constraint", "constraint", Edits::deleteConstraint),
          new ActionType(
              "set-options",
              "Set or remove options and defaults",
              "scope? option= force!",
              Edits::setOptions),
          new ActionType(
              "revert", "Go back to an earlier configuration", "number", Actions::revert));

  private Actions() {}

  public static ActionType named(String name) throws AdminException {
    return ALL.stream()
        .filter(type -> type.name().equals(name))
        .findFirst()
        .orElseThrow(() ->
            AdminException.noSuch("action", name, ALL.stream().map(ActionType::name).toList()));
  }

  private static ActionType place(String name, String summary) {
    return new ActionType(
        name,
        summary,
        "resource node",
        fields -> {
          String id = fields.required(RESOURCE);
          String node = fields.required(NODE);
          return Order.of(
              ResourceControl.place(name.equals("ban"), id, node, Instant.now()),
              RESOURCE,
              name,
              id,
              node);
        });
  }

  private static ActionType role(String name, String role, String summary) {
    return new ActionType(
        name,
        summary,
        RESOURCE,
        fields -> {
          String id = fields.required(RESOURCE);
          return Order.of(ResourceControl.setMeta(id, "target-role", role), RESOURCE, name, id);
        });
  }

  private static ActionType node(String name, String attribute, boolean on, String summary) {
    return new ActionType(
        name,
        summary,
        NODE,
        fields -> {
          String node = fields.required(NODE);
          return Order.of(NodeActions.set(node, attribute, on), NODE, name, node);
        });
  }

  private static Order clear(Fields fields) throws AdminException {
    String id = fields.required(RESOURCE);
    return Order.of(ResourceControl.clear(id), RESOURCE, "clear", id);
  }

  private static Order restart(Fields fields) throws AdminException {
    String id = fields.required(RESOURCE);
    Optional<String> node = fields.optional(NODE);
    Action<String> restart =
        target ->
            new Restart(id, node, Outcome.DEFAULT_LIMIT, target.session().caller().notices())
                .perform(target);
    return Order.of(restart, RESOURCE, "restart", id, node.orElse(""));
  }

  private static Order cleanup(Fields fields) throws AdminException {
    String id = fields.required(RESOURCE);
    Optional<String> node = fields.optional(NODE);
    return Order.of(Cleanup.of(id, node), RESOURCE, "cleanup", id, node.orElse(""));
  }

  private static Order revert(Fields fields) throws AdminException {
    String number = fields.required("number");
    return Order.of(new Revert(number), "cib", "revert", number);
  }

  private static Order drain(Fields fields) throws AdminException {
    String named = fields.required(NODE);
    boolean force = fields.flag(FORCE);
    Action<String> drain =
        target -> {
          String node = CibFragments.knownNode(target.cib(), named);
          return new Drain(target.session(), node, Drain.DEFAULT_LIMIT)
              .action(true, force, _ -> {})
              .perform(target);
        };
    return Order.of(drain, NODE, "drain", named, force ? "--force" : "");
  }

  private static Order fence(Fields fields) throws AdminException {
    String node = fields.required(NODE);
    String action = fields.optional("action").orElse("reboot");
    if (!action.equals("reboot") && !action.equals("off")) {
      throw AdminException.noSuch("fence action", action, List.of("reboot", "off"));
    }
    return new Order(
        action.equals("off") ? List.of("fence", node, "--action", action) : List.of("fence", node),
        NodeActions.asIfFenced(node),
        target -> {
          target.call(() -> {
            var _ = NodeFencing.fence(target.session(), NodeFencing.request(node, action, FENCING));
          });
          return node;
        });
  }
}

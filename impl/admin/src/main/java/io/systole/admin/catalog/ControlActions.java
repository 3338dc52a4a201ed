package io.systole.admin.catalog;

import io.systole.admin.access.CibFragments;
import io.systole.admin.actions.Cleanup;
import io.systole.admin.actions.ResourceControl;
import io.systole.admin.actions.Restart;
import io.systole.admin.catalog.ActionField.Shape;
import io.systole.admin.catalog.ActionField.Syntax;
import io.systole.admin.change.Action;
import io.systole.admin.nodes.Drain;
import io.systole.admin.nodes.NodeActions;
import io.systole.admin.nodes.NodeFencing;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/** The actions that start, stop and move resources, and those on nodes. */
public final class ControlActions {

  /** Of each fence device that has no timeout of its own. */
  public static final Duration FENCING = Duration.ofSeconds(60);

  static final ActionField RESOURCE =
      ActionField.argument("resource", Shape.REQUIRED, "RESOURCE", "The name of the resource.");
  public static final ActionField NODE =
      ActionField.argument("node", Shape.REQUIRED, "NODE", "The name of the node.");
  private static final ActionField OWN_NODE = NODE.as(Syntax.OWN_NODE);
  private static final ActionField ONLY_ON =
      ActionField.argument("node", Shape.OPTIONAL, "NODE", "Only on this node.");
  public static final ActionField FORCE =
      ActionField.flag("force", "Drain it also if services stop or the quorum is lost.");
  public static final ActionField FENCE_ACTION =
      ActionField.option("action", Shape.OPTIONAL, "ACTION", "reboot (the default), off or on")
          .of("reboot", "off", "on");

  public static final ActionDescription<Action<ResourceControl.Placed>> MOVE =
      place("move", false, "Move a resource to a node");

  public static final ActionDescription<Action<ResourceControl.Placed>> BAN =
      place("ban", true, "Keep a resource away from a node");

  public static final ActionDescription<Action<List<String>>> CLEAR =
      new ActionDescription<>(
          "clear",
          "resource clear",
          "Remove the moves and bans of a resource",
          List.of(RESOURCE),
          values -> ResourceControl.clear(values.one(RESOURCE)));

  public static final ActionDescription<Action<String>> START =
      meta("start", "target-role", "Started", "Let a resource run");

  public static final ActionDescription<Action<String>> STOP =
      meta("stop", "target-role", "Stopped", "Stop a resource and keep it stopped");

  public static final ActionDescription<Action<String>> MANAGE =
      meta("manage", "is-managed", "true", "Let the cluster start and stop a resource again");

  public static final ActionDescription<Action<String>> UNMANAGE =
      meta("unmanage", "is-managed", "false", "Leave a resource as it is; its monitors go on");

  public static final ActionDescription<Restart> RESTART =
      new ActionDescription<>(
          "restart",
          "resource restart",
          "Stop a resource and start it again",
          List.of(RESOURCE, ONLY_ON),
          values ->
              new Restart(
                  values.one(RESOURCE),
                  values.optional(ONLY_ON),
                  values.limit(),
                  values.progress()));

  public static final ActionDescription<Action<Cleanup.Cleaned>> CLEANUP =
      new ActionDescription<>(
          "cleanup",
          "resource cleanup",
          "Forget the failures of a resource",
          List.of(RESOURCE, ONLY_ON),
          values -> Cleanup.of(values.one(RESOURCE), values.optional(ONLY_ON)));

  public static final ActionDescription<Action<String>> STANDBY =
      node("standby", NodeActions.STANDBY, true, "Move all resources off a node");

  public static final ActionDescription<Action<String>> UNSTANDBY =
      node("unstandby", NodeActions.STANDBY, false, "Let resources run on a node again");

  public static final ActionDescription<Action<String>> MAINTENANCE =
      node("maintenance", NodeActions.MAINTENANCE, true, "Leave the resources of a node alone");

  public static final ActionDescription<Action<String>> READY =
      node("ready", NodeActions.MAINTENANCE, false, "Manage the resources of a node again");

  public static final ActionDescription<Action<String>> DRAIN =
      new ActionDescription<>(
          "drain",
          "node drain",
          "Empty a node if it is safe to take it down",
          List.of(OWN_NODE, FORCE),
          values ->
              target ->
                  new Drain(
                          target.session(),
                          CibFragments.knownNode(target.cib(), values.one(OWN_NODE)),
                          values.limit())
                      .action(true, values.has(FORCE), _ -> {})
                      .perform(target));

  public static final ActionDescription<Action<String>> FENCE =
      new ActionDescription<>(
          "fence",
          "fence",
          "Reboot or power off a node",
          List.of(NODE, FENCE_ACTION),
          values -> NodeFencing.action(values.one(NODE), values.one(FENCE_ACTION), FENCING));

  private ControlActions() {}

  private static ActionDescription<Action<ResourceControl.Placed>> place(
      String name, boolean ban, String summary) {
    return new ActionDescription<>(
        name,
        "resource " + name,
        summary,
        List.of(RESOURCE, NODE),
        values ->
            ResourceControl.place(ban, values.one(RESOURCE), values.one(NODE), Instant.now()));
  }

  private static ActionDescription<Action<String>> meta(
      String name, String option, String value, String summary) {
    return new ActionDescription<>(
        name,
        "resource " + name,
        summary,
        List.of(RESOURCE),
        values -> ResourceControl.setMeta(values.one(RESOURCE), option, value));
  }

  private static ActionDescription<Action<String>> node(
      String name, String attribute, boolean on, String summary) {
    return new ActionDescription<>(
        name,
        "node " + name,
        summary,
        List.of(OWN_NODE),
        values -> NodeActions.set(values.one(OWN_NODE), attribute, on));
  }
}

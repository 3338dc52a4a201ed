package io.systole.admin.catalog;

import io.systole.admin.AdminException;
import io.systole.admin.actions.BasicResourceActions;
import io.systole.admin.actions.FailureHandlingActions;
import io.systole.admin.actions.ResourceFailureCleanup;
import io.systole.admin.actions.Restart;
import io.systole.admin.actions.Switchover;
import io.systole.admin.catalog.ActionField.Shape;
import io.systole.admin.catalog.ActionField.Syntax;
import io.systole.admin.change.Action;
import io.systole.admin.cib.CibFragments;
import io.systole.admin.nodes.Drain;
import io.systole.admin.nodes.NodeActions;
import io.systole.admin.nodes.NodeFencing;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** The actions that start, stop and move resources, and that drain or fence nodes. */
public final class ResourceAndNodeActions {

  /** The default timeout of a fence device, used if the device configures no timeout. */
  public static final Duration FENCING = Duration.ofSeconds(60);

  static final ActionField RESOURCE =
      ActionField.argument("resource", Shape.REQUIRED, "RESOURCE", "The name of the resource.");
  public static final ActionField NODE =
      ActionField.argument("node", Shape.REQUIRED, "NODE", "The name of the node.");
  private static final ActionField OWN_NODE = NODE.as(Syntax.OWN_NODE);
  private static final ActionField ONLY_ON =
      ActionField.argument("node", Shape.OPTIONAL, "NODE", "Only on this node.");
  private static final ActionField ANY_RESOURCE =
      ActionField.argument("resource", Shape.OPTIONAL, "RESOURCE", "Only this resource.");
  private static final ActionField DESTINATION =
      ActionField.argument(
          "node", Shape.OPTIONAL, "NODE", "Where it shall run; by default the cluster chooses.");
  private static final ActionField FOR =
      ActionField.option(
          "for",
          Shape.OPTIONAL,
          "TIME",
          "The constraint ends after this time, such as 30min, 1h or 2d.");
  private static final ActionField PAUSE =
      ActionField.option(
          "for", Shape.REQUIRED, "TIME", "The pause ends after this time, such as 30min or 2h.");
  public static final ActionField FORCE =
      ActionField.flag("force", "Drain it also if services stop or the quorum is lost.");
  public static final ActionField FENCE_ACTION =
      ActionField.option("action", Shape.OPTIONAL, "ACTION", "reboot (the default), off or on")
          .of("reboot", "off", "on");

  public static final ActionDescription<Action<BasicResourceActions.Placed>> MOVE =
      new ActionDescription<>(
          "move",
          "resource move",
          "Move a resource to a node",
          List.of(RESOURCE, DESTINATION, FOR),
          values ->
              values.has(DESTINATION)
                  ? BasicResourceActions.place(
                      false, values.one(RESOURCE), values.one(DESTINATION), term(values))
                  : BasicResourceActions.moveAway(values.one(RESOURCE), term(values)));

  public static final ActionDescription<Action<BasicResourceActions.Placed>> BAN =
      new ActionDescription<>(
          "ban",
          "resource ban",
          "Keep a resource away from a node",
          List.of(RESOURCE, NODE, FOR),
          values ->
              BasicResourceActions.place(
                  true, values.one(RESOURCE), values.one(NODE), term(values)));
  public static final ActionDescription<Switchover> SWITCHOVER =
      new ActionDescription<>(
          "switchover",
          "resource switchover",
          "Move the promoted role of a clone",
          List.of(RESOURCE, DESTINATION),
          values ->
              new Switchover(values.one(RESOURCE), values.optional(DESTINATION), values.limit()));

  public static final ActionDescription<Action<List<String>>> CLEAR =
      new ActionDescription<>(
          "clear",
          "resource clear",
          "Remove the moves and bans of a resource",
          List.of(RESOURCE),
          values -> BasicResourceActions.clear(values.one(RESOURCE)));

  public static final ActionDescription<Action<String>> START =
      meta("start", "target-role", "Started", "Let a resource run");

  public static final ActionDescription<Action<String>> STOP =
      meta("stop", "target-role", "Stopped", "Stop a resource and keep it stopped");

  public static final ActionDescription<Action<String>> MANAGE =
      meta("manage", "is-managed", "true", "Let the cluster start and stop a resource again");

  public static final ActionDescription<Action<String>> UNMANAGE =
      meta("unmanage", "is-managed", "false", "Leave a resource as it is; its monitors go on");

  public static final ActionDescription<Action<String>> PAUSE_MONITOR =
      new ActionDescription<>(
          "pause-monitor",
          "resource pause-monitor",
          "Pause the monitors of a resource for some time",
          List.of(RESOURCE, PAUSE),
          values ->
              FailureHandlingActions.pauseMonitors(
                  values.one(RESOURCE),
                  BasicResourceActions.Term.parse(Instant.now(), Optional.of(values.one(PAUSE)))));
  public static final ActionDescription<Action<String>> RESUME_MONITOR =
      new ActionDescription<>(
          "resume-monitor",
          "resource resume-monitor",
          "End the pause of a resource's monitors",
          List.of(RESOURCE),
          values -> FailureHandlingActions.resumeMonitors(values.one(RESOURCE)));
  public static final ActionDescription<Action<List<String>>> RELEASE =
      new ActionDescription<>(
          "release",
          "resource release",
          "Let a failed primary start on its node again",
          List.of(RESOURCE, ONLY_ON),
          values -> FailureHandlingActions.release(values.one(RESOURCE), values.optional(ONLY_ON)));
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

  public static final ActionDescription<Action<ResourceFailureCleanup.Cleaned>> CLEANUP =
      new ActionDescription<>(
          "cleanup",
          "resource cleanup",
          "Forget the failures of a resource",
          List.of(ANY_RESOURCE, ONLY_ON),
          values -> ResourceFailureCleanup.of(anyResource(values), values.optional(ONLY_ON)));
  public static final ActionDescription<Action<ResourceFailureCleanup.Cleaned>> REFRESH =
      new ActionDescription<>(
          "refresh",
          "resource refresh",
          "Probe resources again",
          List.of(ANY_RESOURCE, ONLY_ON),
          values -> ResourceFailureCleanup.refresh(anyResource(values), values.optional(ONLY_ON)));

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

  public static final ActionDescription<Action<String>> FENCE_CONFIRM =
      new ActionDescription<>(
          "fence-confirm",
          "fence-confirm",
          "Confirm that you have switched a node off",
          List.of(NODE),
          values -> NodeFencing.confirmation(values.one(NODE)));

  private ResourceAndNodeActions() {}

  private static BasicResourceActions.Term term(ActionArguments values) throws AdminException {
    return BasicResourceActions.Term.parse(Instant.now(), values.optional(FOR));
  }

  /** The optional RESOURCE argument. NODE follows it on a command line, so NODE needs RESOURCE. */
  private static Optional<String> anyResource(ActionArguments values) throws AdminException {
    if (values.has(ONLY_ON) && !values.has(ANY_RESOURCE)) {
      throw AdminException.usage("a node needs a resource", "Name a resource, or no node.");
    }
    return values.optional(ANY_RESOURCE);
  }

  private static ActionDescription<Action<String>> meta(
      String name, String option, String value, String summary) {
    return new ActionDescription<>(
        name,
        "resource " + name,
        summary,
        List.of(RESOURCE),
        values -> BasicResourceActions.setMeta(values.one(RESOURCE), option, value));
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

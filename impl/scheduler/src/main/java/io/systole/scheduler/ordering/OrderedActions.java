package io.systole.scheduler.ordering;

import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSet;
import io.systole.cib.graph.LedgerXmlNames;
import io.systole.kernel.Task;
import io.systole.scheduler.actions.Action;
import io.systole.scheduler.actions.ActionReason;
import io.systole.scheduler.actions.Actions;
import io.systole.scheduler.actions.Ordering;
import io.systole.scheduler.state.Resource;
import io.systole.scheduler.state.Role;
import io.systole.scheduler.underway.LedgerEntriesForPlanning;
import io.systole.scheduler.underway.OpenClaims;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The actions with their final flags and orderings, from which the graph is built. */
public final class OrderedActions {

  /**
   * How often the flag propagation may run for one plan. It runs again whenever {@link
   * BlockedCloneStarts} finds needless restarts of a clone's dependents. A chain of blocked clones
   * needs one extra run per clone.
   */
  private static final int MAX_PASSES = 5;

  private final ActionGraph graph;
  private final GraphInputSelector inputs;
  private List<OpenClaims.Open> unsettled = List.of();

  private OrderedActions(
      Actions actions,
      List<Ordering> asked,
      Optional<LedgerEntriesForPlanning> underWay,
      List<Action> cancelled) {
    List<Ordering> orderings = asked;
    ActionGraph last = propagate(new ActionGraph(actions, orderings, underWay), cancelled);
    for (int pass = 1; pass < MAX_PASSES; pass++) {
      BlockedCloneStarts vain = new BlockedCloneStarts(last);
      if (!vain.restartBy(orderings)) {
        break;
      }
      orderings = vain.weaken(orderings);
      last = propagate(new ActionGraph(actions, orderings, underWay), cancelled);
    }
    new Notifications(last).add();
    this.graph = last;
    this.inputs = new GraphInputSelector(this);
  }

  /** Orders the actions, omitting the orderings among resources that do not change. */
  public static OrderedActions of(Actions actions) {
    return new OrderedActions(
        actions, IrrelevantOrderingFilter.ordersThatMatter(actions), Optional.empty(), List.of());
  }

  /** Orders the actions without omitting unchanged resources, for drawing the full graph. */
  public static OrderedActions withAllLinks(Actions actions) {
    return new OrderedActions(actions, actions.orderings(), Optional.empty(), List.of());
  }

  /** Orders a live plan's actions, allowing for the running operations and the duties. */
  public static OrderedActions beside(OpenClaims claims, Actions actions) {
    OrderedActions ordered = live(claims, actions);
    Map<Resource, Role> stuck = BlockedRoleChanges.in(ordered);
    Map<Resource, Role> unstoppable = BlockedRoleChanges.unstoppable(ordered);
    if (!stuck.isEmpty() || !unstoppable.isEmpty()) {
      ordered = live(claims, actions.monitoring(stuck, unstoppable));
    }
    LivePlanActions live = new LivePlanActions(ordered, ordered.graph, claims.underWay());
    ClaimOrderings links = new ClaimOrderings(live, claims);
    ordered.unsettled = links.beyondReach();
    new LedgerOrderings(live, links, ordered.graph.rounds.orElseThrow()).apply();
    return ordered;
  }

  private static OrderedActions live(OpenClaims claims, Actions actions) {
    List<Ordering> orderings = IrrelevantOrderingFilter.ordersThatMatter(actions);
    Optional<LedgerEntriesForPlanning> underWay = Optional.of(claims.underWay());
    List<Action> restarts = RepeatedRestartGuard.of(actions);
    OrderedActions ordered = new OrderedActions(actions, orderings, underWay, restarts);
    List<Action> needless = RepeatedRestartGuard.withoutCause(restarts, ordered);
    return needless.size() == restarts.size()
        ? ordered
        : new OrderedActions(actions, orderings, underWay, needless);
  }

  private static ActionGraph propagate(ActionGraph graph, List<Action> cancelled) {
    cancelled.forEach(graph.flags::cancel);
    new OrderingResolver(graph).resolve();
    new InvalidGuestOrderingRemover(graph).drop();
    new ActionFlagPropagation(graph).run();
    return graph;
  }

  public GraphInputSelector inputs() {
    return inputs;
  }

  /**
   * The claims that this plan cannot check or end. If there are any, the caller must plan again and
   * assume that the claimed resources run.
   */
  public List<OpenClaims.Open> unsettledClaims() {
    return unsettled;
  }

  /** Whether each running but disconnected guest is either reconnected or stopped for good. */
  public boolean reconnectsGuests() {
    return GuestReconnectOrderings.areComplete(this);
  }

  /** Whether a task of a resource is needed and possible on any node. */
  public boolean isPlanned(Resource resource, Task task) {
    return actions().table().of(resource, task, 0).stream()
        .anyMatch(action -> !optional(action) && runnable(action));
  }

  /** Whether an executor receives an order for the action, provided that it is in the graph. */
  public boolean isOrder(Action action) {
    return !pseudo(action) && !action.isClusterEvent();
  }

  /** Whether the action was added to finish the work of an earlier plan. */
  public boolean isOwed(Action action) {
    return graph.flags.has(action, Flags.OWED);
  }

  public Optional<LedgerStep> ledgerStep(Action action) {
    return Optional.ofNullable(graph.ledgerSteps.get(action));
  }

  /** The action's markers for the DC, such as "urgent"; see {@link LedgerXmlNames}. */
  public Set<String> marks(Action action) {
    return graph.marks.containsKey(action)
        ? ImmutableSet.copyOf(graph.marks.get(action))
        : ImmutableSet.of();
  }

  public Actions actions() {
    return graph.actions;
  }

  public OrderingStatistics effort() {
    return graph.effort();
  }

  public List<Action> all() {
    return Collections.unmodifiableList(graph.all());
  }

  public List<ActionLink> before(Action action) {
    return Collections.unmodifiableList(graph.before(action));
  }

  /**
   * Returns the notification variables of an action, which describe its clone's other instances.
   */
  public Map<String, String> told(Action action) {
    return graph.told.getOrDefault(action, ImmutableMap.of());
  }

  /** The variables that a notification of a clone has in this plan. */
  public Map<String, String> notificationVariables(Resource clone) {
    return new NotificationLists(graph, clone).keys();
  }

  public boolean optional(Action action) {
    return graph.flags.has(action, Flags.OPTIONAL);
  }

  public boolean runnable(Action action) {
    return graph.flags.has(action, Flags.RUNNABLE);
  }

  public boolean pseudo(Action action) {
    return graph.flags.has(action, Flags.PSEUDO);
  }

  /** Whether an instance may not run because a clone that it needs has no instance on its node. */
  public boolean withdrawn(Resource resource) {
    return graph.withdrawn.contains(resource);
  }

  /** Whether the action is in the graph even if it is optional. */
  public boolean shown(Action action) {
    return graph.flags.has(action, Flags.SHOWN);
  }

  public ActionReason reason(Action action) {
    return graph.reasons.of(action);
  }

  public boolean migratable(Action action) {
    return graph.flags.has(action, Flags.MIGRATABLE);
  }
}

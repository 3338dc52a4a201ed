package io.systole.scheduler.ordering;

import com.google.common.collect.ImmutableMap;
import io.systole.scheduler.actions.Action;
import io.systole.scheduler.actions.ActionReason;
import io.systole.scheduler.actions.Actions;
import io.systole.scheduler.actions.Order;
import io.systole.scheduler.state.Resource;
import java.util.Collections;
import java.util.List;
import java.util.Map;

/** The actions with what is needed, possible and in which order. The fifth phase's value. */
public final class OrderedActions {

  /** A chain takes a further pass for each clone in it that has {@link BlockedCloneStarts}. */
  private static final int MAX_PASSES = 5;

  private final ActionGraph graph;
  private final ImmutableMap<Action, Map<String, String>> told;

  private OrderedActions(ActionGraph graph, Map<Action, Map<String, String>> told) {
    this.graph = graph;
    this.told = ImmutableMap.copyOf(told);
  }

  /** Resources to which nothing happens may have no links. */
  public static OrderedActions of(Actions actions) {
    return of(actions, UnchangedResources.ordersThatMatter(actions));
  }

  /** The same actions and flags, with the links that have no effect, too. */
  public static OrderedActions withAllLinks(Actions actions) {
    return of(actions, actions.orders());
  }

  private static OrderedActions of(Actions actions, List<Order> asked) {
    List<Order> orders = asked;
    ActionGraph graph = propagate(actions, orders);
    for (int pass = 1; pass < MAX_PASSES; pass++) {
      BlockedCloneStarts vain = new BlockedCloneStarts(graph);
      if (!vain.restartBy(orders)) {
        break;
      }
      orders = vain.weaken(orders);
      graph = propagate(actions, orders);
    }
    return new OrderedActions(graph, new Notifications(graph).add());
  }

  private static ActionGraph propagate(Actions actions, List<Order> orders) {
    ActionGraph graph = new ActionGraph(actions, orders);
    new Resolver(graph).resolve();
    new GuestLinks(graph).drop();
    new Propagation(graph).run();
    return graph;
  }

  public Actions actions() {
    return graph.actions;
  }

  /** How much work it was. */
  public Effort effort() {
    return graph.effort();
  }

  /** All actions; an action's index is its place. */
  public List<Action> all() {
    return Collections.unmodifiableList(graph.all());
  }

  public List<Link> before(Action action) {
    return Collections.unmodifiableList(graph.before(action));
  }

  /**
   * Returns the notification variables of an action, which describe its clone's other instances.
   */
  public Map<String, String> told(Action action) {
    return told.getOrDefault(action, ImmutableMap.of());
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

  /** Whether a resource was given a node and cannot be there for want of what it interleaves. */
  public boolean withdrawn(Resource resource) {
    return graph.withdrawn.contains(resource);
  }

  /** Whether it is in the graph even if nothing asks for it. */
  public boolean shown(Action action) {
    return graph.flags.has(action, Flags.SHOWN);
  }

  /** Why it is needed or cannot be done. */
  public ActionReason reason(Action action) {
    return graph.reasons.of(action);
  }

  public boolean migratable(Action action) {
    return graph.flags.has(action, Flags.MIGRATABLE);
  }
}

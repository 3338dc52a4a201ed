package io.systole.scheduler.ordering;

import io.systole.kernel.Task;
import io.systole.scheduler.actions.Action;
import io.systole.scheduler.actions.Ordering;
import io.systole.scheduler.preferences.OrderingRelation;
import io.systole.scheduler.state.Node;
import io.systole.scheduler.state.Resource;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.stream.Stream;

/** Decides which actions are in the graph, and which links between them become inputs. */
public final class GraphInputSelector {

  private static final int HARMLESS =
      Ordering.bits(
          OrderingRelation.ORDERED,
          OrderingRelation.FIRST_IMPLIES_THEN_GRAPHED,
          OrderingRelation.THEN_IMPLIES_FIRST_GRAPHED);
  private static final int MERELY_ORDERED = Ordering.bits(OrderingRelation.ORDERED);
  private static final int REQUIRED_HERE = Ordering.bits(OrderingRelation.IF_REQUIRED_ON_SAME_NODE);
  private static final int HERE_OR_TARGET =
      Ordering.bits(OrderingRelation.IF_ON_SAME_NODE_OR_TARGET);

  private final OrderedActions ordered;

  private final Set<ActionLink> dropped;

  GraphInputSelector(OrderedActions ordered) {
    this.ordered = ordered;
    this.dropped = new LinkedHashSet<>();
    dropped.addAll(new CapacityCycleBreaker(ordered, this).find());
    dropped.addAll(new NodeAccessCycleBreaker(ordered, this).find());
    dropped.addAll(new GuestStopCycleBreaker(ordered, this).find());
  }

  public boolean inGraph(Action action) {
    if (ordered.isOwed(action)) {
      return true;
    }
    if (!ordered.runnable(action)) {
      return false;
    }
    if (ordered.optional(action) && !ordered.shown(action)) {
      return false;
    }
    Resource resource = action.resource();
    boolean unmanaged = resource != null && !ordered.actions().assignment().managed(resource);
    if (unmanaged && !action.is(Task.MONITOR) && action.interval() == 0) {
      return false;
    }
    if (ordered.pseudo(action) || action.is(Task.FENCE) || action.is(Task.SHUTDOWN)) {
      return true;
    }
    Node node = action.node();
    if (node == null) {
      return false;
    }
    if (action.onCoordinator() || (node.isGuest() && !node.remoteRequiresReset())) {
      return true;
    }
    return ordered.actions().conditions().clean(node);
  }

  /** The actions in the graph for which the given action waits. */
  public Stream<Action> of(Action action) {
    return ordered.before(action).stream().filter(this::awaited).map(ActionLink::first);
  }

  /** The given actions and all their direct and indirect inputs. */
  public Set<Action> upTo(Collection<Action> last) {
    Set<Action> found = new LinkedHashSet<>(last);
    Deque<Action> open = new ArrayDeque<>(found);
    while (!open.isEmpty()) {
      of(open.pop()).filter(found::add).forEach(open::push);
    }
    return found;
  }

  /** Whether the link's first action is in the graph, and its second action has to wait for it. */
  public boolean awaited(ActionLink link) {
    return counts(link) && inGraph(link.first());
  }

  /** Whether the link makes its second action wait, assuming that the first is in the graph. */
  public boolean counts(ActionLink link) {
    Action first = link.first();
    int flags = link.flags();
    boolean runnable = ordered.runnable(first);
    if (flags == 0 || dropped.contains(link)) {
      return false;
    }
    if (link.has(OrderingRelation.AWAITED)) {
      return true;
    }
    if (!runnable && (flags & ~HARMLESS) == 0) {
      return false;
    }
    if (!runnable
        && (link.has(OrderingRelation.MIN_RUNNABLE)
            || link.has(OrderingRelation.UNMIGRATABLE_THEN_BLOCKS))) {
      return false;
    }
    if (link.has(OrderingRelation.IF_FIRST_UNMIGRATABLE) && ordered.migratable(first)) {
      return false;
    }
    if (isMerelyOrdered(link) && first.is(Task.STOP) && ordered.migratable(first)) {
      // A migrating resource's stop only cleans up the source node, so ORDERED links ignore it.
      return false;
    }
    if (flags == HERE_OR_TARGET && link.then().node() == null) {
      return false;
    }
    if (flags == HERE_OR_TARGET) {
      return concernsTarget(link);
    }
    if (flags == REQUIRED_HERE) {
      boolean apart =
          first.node() != null && link.then().node() != null && first.node() != link.then().node();
      return !apart && !ordered.optional(first);
    }
    return !stuckBeforeClone(link) && !isLeftToInstances(link);
  }

  /** Whether a link between two clones is needless, as their instances are linked node by node. */
  private boolean isLeftToInstances(ActionLink link) {
    Resource first = link.first().resource();
    Resource then = link.then().resource();
    Task task = link.then().task();
    return first != null
        && then != null
        && PerNodeCloneOrdering.standsAlone(first, then, task)
        && link.first().is(CollectiveActions.completion(task))
        && !link.has(OrderingRelation.SERIALIZE)
        && ordered.actions().cluster().isForLivePlan();
  }

  static boolean isMerelyOrdered(ActionLink link) {
    return link.flags() == MERELY_ORDERED;
  }

  /** Whether the ordering only makes an action wait until capacity is freed on a node. */
  public static boolean isForLoad(ActionLink link) {
    return link.flags() == HERE_OR_TARGET;
  }

  /** Whether a same-node link is ignored, as when its two actions are on different nodes. */
  public boolean elsewhere(ActionLink link) {
    return (link.flags() == HERE_OR_TARGET || link.flags() == REQUIRED_HERE)
        && ordered.runnable(link.first())
        && !counts(link);
  }

  /** Whether the first action frees capacity on the node to which the second brings a resource. */
  private boolean concernsTarget(ActionLink link) {
    Node freed = link.first().node();
    Resource resource = link.then().resource();
    if (resource != null && link.then().is(Task.MIGRATE_TO)) {
      return freed != null && freed == ordered.actions().assignment().node(resource);
    }
    return freed != null && freed == link.then().node() && !ordered.optional(link.first());
  }

  /** Whether a link makes a clone wait for the stop of a failed, unmanaged resource. */
  private boolean stuckBeforeClone(ActionLink link) {
    Resource first = link.first().resource();
    Resource then = link.then().resource();
    return first != null
        && then != null
        && first != then
        && first.status().failed()
        && !ordered.actions().assignment().managed(first)
        && link.first().is(Task.STOP)
        && then.isClone();
  }
}

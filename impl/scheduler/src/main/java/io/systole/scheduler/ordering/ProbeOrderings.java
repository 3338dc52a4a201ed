package io.systole.scheduler.ordering;

import io.systole.kernel.Task;
import io.systole.scheduler.actions.Action;
import io.systole.scheduler.actions.Ordering;
import io.systole.scheduler.preferences.OrderingRelation;
import io.systole.scheduler.state.Resource;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Orders probes before the actions that depend on their results. */
final class ProbeOrderings {

  private static final int ORDERED = Ordering.bits(OrderingRelation.ORDERED);
  private static final int CONDITIONS =
      Ordering.bits(OrderingRelation.IF_FIRST_UNMIGRATABLE, OrderingRelation.IF_ON_SAME_NODE);

  private static final int REQUIRED_HERE = Ordering.bits(OrderingRelation.IF_REQUIRED_ON_SAME_NODE);
  private static final int HERE_OR_TARGET =
      Ordering.bits(OrderingRelation.IF_ON_SAME_NODE_OR_TARGET);

  private final ActionGraph graph;
  private final RestartsAfterProbes restarts;

  ProbeOrderings(ActionGraph graph, RestartsAfterProbes restarts) {
    this.restarts = restarts;
    this.graph = graph;
  }

  void add() {
    for (Resource resource : graph.actions.cluster().topLevel()) {
      addForStarts(resource);
    }
    for (Ordering ordering : graph.orderings) {
      addForStops(ordering);
    }
  }

  private List<Action> probes(Resource resource) {
    return graph.actions.table().of(resource, Task.MONITOR, 0);
  }

  private void addForStarts(Resource resource) {
    if (!resource.isPrimitive()) {
      resource.children().forEach(this::addForStarts);
      return;
    }
    for (Action probe : probes(resource)) {
      int known = graph.after(probe).size();
      for (int i = 0; i < known; i++) {
        ActionLink link = graph.after(probe).get(i);
        blockInstances(probe, link);
        restarts.note(resource, link);
      }
    }
  }

  /** If a clone's probe cannot run, blocks new instances: the number already running is unknown. */
  private void blockInstances(Action probe, ActionLink link) {
    Resource after = link.then.resource();
    if (after == null
        || !after.isClone()
        || graph.flags.has(probe, Flags.RUNNABLE)
        || link.has(OrderingRelation.UNRUNNABLE_FIRST_BLOCKS)
        || top(probe) != after
        || !link.then.is(Task.START)) {
      return;
    }
    for (ActionLink inner : List.copyOf(graph.after(link.then))) {
      Resource instance = inner.then.resource();
      boolean idle =
          instance != null
              && instance.status().running().isEmpty()
              && instance.top() == after
              && inner.then.is(Task.START);
      if (idle) {
        graph.link(
            probe,
            inner.then,
            Ordering.bits(OrderingRelation.ORDERED, OrderingRelation.UNRUNNABLE_FIRST_BLOCKS));
      }
    }
  }

  private static @Nullable Resource top(Action action) {
    Resource resource = action.resource();
    return resource == null ? null : resource.top();
  }

  /**
   * Whether {@code then} is the stop of the container in which {@code first} runs. The probe of
   * {@code first} must not delay that stop.
   */
  private static boolean endsWithContainer(
      Ordering ordering, Resource first, @Nullable Resource then) {
    return then != null && first.container() == then && ordering.then().task() == Task.STOP;
  }

  private void addForStops(Ordering ordering) {
    Resource first = ordering.first().resource();
    Resource then = ordering.then().resource();
    if (ordering.flags() == 0
        || first == null
        || first == then
        || endsWithContainer(ordering, first, then)
        || (ordering.first().task() != Task.STOP && ordering.first().task() != Task.STOPPED)) {
      return;
    }
    List<Action> probes = probes(first);
    if (probes.isEmpty()) {
      return;
    }
    Action known = ordering.then().action();
    List<Action> thens =
        known != null
            ? List.of(known)
            : then == null
                ? List.of()
                : graph.find(then, ordering.then().operation(), ordering.then().interval());
    boolean special = ordering.flags() == REQUIRED_HERE || ordering.flags() == HERE_OR_TARGET;
    int flags = special ? ordering.flags() : ORDERED | (ordering.flags() & CONDITIONS);
    for (Action probe : probes) {
      for (Action action : thens) {
        if (action.is(Task.FENCE)) {
          // A node is probed after its unfencing, not before.
          continue;
        }
        graph.link(probe, action, flags);
      }
    }
  }
}

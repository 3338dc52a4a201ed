package io.systole.scheduler.ordering;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import io.systole.kernel.Task;
import io.systole.scheduler.actions.Action;
import io.systole.scheduler.actions.Ordering;
import io.systole.scheduler.preferences.OrderingRelation;
import io.systole.scheduler.state.Resource;
import java.util.BitSet;
import java.util.List;

/**
 * Finds the orderings that would restart the dependents of an unchanged clone.
 *
 * <p>A clone's start is required if any instance has to start, and runnable if any instance's start
 * is runnable. Suppose that one instance already runs, and another has to start but cannot. The
 * clone then seems to start in every plan, and each plan would restart the clone's dependents.
 *
 * <p>Use this class after the propagation, which finds the unrunnable starts.
 */
final class BlockedCloneStarts {

  private static final ImmutableSet<Task> CHANGES =
      ImmutableSet.of(
          Task.START, Task.STOP, Task.PROMOTE, Task.DEMOTE, Task.MIGRATE_TO, Task.MIGRATE_FROM);

  private final ActionGraph graph;

  /** The indices of the outermost resources that have a required but unrunnable start. */
  private final BitSet stuck = new BitSet();

  /** The indices of the outermost resources in which some primitive changes its state. */
  private final BitSet changing = new BitSet();

  /** The indices of the outermost resources in which some primitive stops. */
  private final BitSet stopping = new BitSet();

  BlockedCloneStarts(ActionGraph propagated) {
    this.graph = propagated;
    graph.all().forEach(this::look);
    stuck.andNot(changing);
  }

  boolean restartBy(List<Ordering> orderings) {
    return !stuck.isEmpty() && orderings.stream().anyMatch(this::restarts);
  }

  /** Changes the orderings so that a clone's blocked instance restarts no dependents. */
  List<Ordering> weaken(List<Ordering> orderings) {
    return orderings.stream()
        .map(ordering ->
            restarts(ordering) ? ordering.without(OrderingRelation.FIRST_IMPLIES_THEN) : ordering)
        .collect(ImmutableList.toImmutableList());
  }

  private void look(Action action) {
    Resource resource = action.resource();
    if (resource == null
        || graph.flags.has(action, Flags.OPTIONAL)
        || !resource.isPrimitive()
        || !CHANGES.contains(action.task())) {
      return;
    }
    int top = resource.top().index();
    if (graph.flags.has(action, Flags.RUNNABLE)) {
      changing.set(top);
      if (action.is(Task.STOP)) {
        stopping.set(top);
      }
    } else if (action.is(Task.START)) {
      stuck.set(top);
    }
  }

  private boolean restarts(Ordering ordering) {
    Resource first = ordering.first().resource();
    Resource then = ordering.then().resource();
    return first != null
        && then != null
        && first.isClone()
        && stuck.get(first.index())
        && stopping.get(then.top().index())
        && Ordering.has(ordering.flags(), OrderingRelation.FIRST_IMPLIES_THEN)
        && canStart(first, ordering.first())
        && canStart(then, ordering.then())
        && !PerNodeCloneOrdering.pairsStarts(first, then);
  }

  private boolean canStart(Resource resource, Ordering.End end) {
    Action start = end.task() == Task.START ? graph.first(resource, Task.START, null) : null;
    return start != null && graph.flags.has(start, Flags.RUNNABLE);
  }
}

package io.systole.scheduler.ordering;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import io.systole.kernel.Task;
import io.systole.scheduler.actions.Action;
import io.systole.scheduler.actions.Ordering;
import io.systole.scheduler.preferences.Relation;
import io.systole.scheduler.state.Resource;
import java.util.BitSet;
import java.util.List;

/**
 * Finds the orderings that restart a resource for a clone to which nothing happens.
 *
 * <p>An instance that has a node and cannot start makes its clone's start needed in every plan. As
 * long as another instance runs, that start is possible, so what follows the clone would be
 * restarted in every plan, too. Which starts are impossible is known only after propagation.
 */
final class BlockedCloneStarts {

  private static final ImmutableSet<Task> CHANGES =
      ImmutableSet.of(
          Task.START, Task.STOP, Task.PROMOTE, Task.DEMOTE, Task.MIGRATE_TO, Task.MIGRATE_FROM);

  private final ActionGraph graph;

  /** By the index of an outermost resource: a part of it should start and cannot. */
  private final BitSet stuck = new BitSet();

  /** Likewise: a part of it changes its state. */
  private final BitSet changing = new BitSet();

  /** Likewise: a part of it stops. */
  private final BitSet stopping = new BitSet();

  BlockedCloneStarts(ActionGraph propagated) {
    this.graph = propagated;
    graph.all().forEach(this::look);
    stuck.andNot(changing);
  }

  boolean restartBy(List<Ordering> orderings) {
    return !stuck.isEmpty() && orderings.stream().anyMatch(this::restarts);
  }

  /** The orderings, of which those that restart in vain now only order and block. */
  List<Ordering> weaken(List<Ordering> orderings) {
    return orderings.stream()
        .map(ordering ->
            restarts(ordering) ? ordering.without(Relation.FIRST_IMPLIES_THEN) : ordering)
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
        && Ordering.has(ordering.flags(), Relation.FIRST_IMPLIES_THEN)
        && canStart(first, ordering.first())
        && canStart(then, ordering.then())
        && !Interleaving.pairsStarts(first, then);
  }

  /** Where a start is impossible, the ordering is what stops the resource that waits for it. */
  private boolean canStart(Resource resource, Ordering.End end) {
    Action start = end.task() == Task.START ? graph.first(resource, Task.START, null) : null;
    return start != null && graph.flags.has(start, Flags.RUNNABLE);
  }
}

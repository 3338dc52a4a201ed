package io.systole.scheduler.ordering;

import com.google.common.base.Suppliers;
import io.systole.cib.history.LedgerEntry;
import io.systole.kernel.Task;
import io.systole.scheduler.actions.Action;
import io.systole.scheduler.actions.Ordering;
import io.systole.scheduler.preferences.OrderingRelation;
import io.systole.scheduler.state.Node;
import io.systole.scheduler.state.Resource;
import io.systole.scheduler.state.Role;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Makes the start of a lost resource wait for the stops of its dependents. Normally the resource's
 * stop waits for those stops, but a lost resource has no stop. If the resource started first, a
 * later plan would find it running, and would not restart the dependents.
 */
record LostResourceOrderings(LivePlanActions live) {

  void order() {
    for (Ordering ordering : live.orderings()) {
      Resource first = ordering.first().resource();
      Resource then = ordering.then().resource();
      if (first == null || then == null || first.isWithin(then) || then.isWithin(first)) {
        continue;
      }
      if (ordering.first().task() == Task.START) {
        followStopsOfClone(first, then, ordering.then().task());
      }
      if (restarts(ordering)) {
        Task task = ordering.first().task();
        boolean local = first.isClone() && then.isClone() && then.interleave();
        if (local || !hasRole(first, task) || (first.isClone() && live.duties().stops(then))) {
          hold(
              first,
              task,
              ends(then, ordering.then().task() == Task.START ? Task.STOP : Task.DEMOTE),
              local);
        }
      } else if (ordering.first().task() == Task.STOP && ordering.then().task() == Task.STOP) {
        keepOrderOfStops(first, then);
      }
    }
  }

  /**
   * Makes a dependent's start or promotion wait for a clone's stops. Normally the sequence is: the
   * clone stops, the clone starts, the dependent starts. A later plan of the same recovery may lack
   * the clone's start, for example because that start is blocked.
   */
  private void followStopsOfClone(Resource clone, Resource then, Task task) {
    if (clone.isClone()
        && live.duties().stops(clone)
        && activates(task)
        && !PerNodeCloneOrdering.standsAlone(clone, then, task)) {
      hold(then, task, ends(clone, Task.STOP), false);
    }
  }

  /** In a recovery that stops both, a dependent restarts only after its clone has stopped. */
  private void keepOrderOfStops(Resource dependent, Resource base) {
    if (base.isClone() && live.duties().stops(base) && live.duties().stops(dependent)) {
      hold(
          dependent,
          Task.START,
          ends(base, Task.STOP),
          PerNodeCloneOrdering.standsAlone(dependent, base, Task.STOP)
              || PerNodeCloneOrdering.standsAlone(base, dependent, Task.START));
    }
  }

  static boolean restarts(Ordering ordering) {
    return Ordering.has(ordering.flags(), OrderingRelation.FIRST_IMPLIES_THEN)
        && !Ordering.has(ordering.flags(), OrderingRelation.ASYMMETRIC)
        && activates(ordering.first().task())
        && activates(ordering.then().task());
  }

  private static boolean activates(Task task) {
    return task == Task.START || task == Task.PROMOTE;
  }

  /** Whether a resource already has the role that the task (start or promotion) gives. */
  private static boolean hasRole(Resource resource, Task task) {
    if (task == Task.PROMOTE) {
      return resource.primitives().anyMatch(one -> one.status().role() == Role.PROMOTED);
    }
    return resource.isGroup()
        ? resource.children().stream().allMatch(one -> !one.status().running().isEmpty())
        : !resource.status().running().isEmpty();
  }

  private Supplier<List<Action>> ends(Resource dependent, Task task) {
    return Suppliers.memoize(() ->
        dependent
            .primitives()
            .flatMap(one -> live.calls(one, task))
            .filter(one -> one.resource() == null || live.isOrder(one))
            .distinct()
            .toList());
  }

  private void hold(Resource lost, Task task, Supplier<List<Action>> ends, boolean local) {
    for (Action activation : live.within(lost).filter(one -> live.isOrder(one, task)).toList()) {
      live.hold(
          ends.get().stream().filter(end -> !local || nodeOf(end) == activation.node()).toList(),
          Stream.of(activation));
    }
  }

  private @Nullable Node nodeOf(Action action) {
    return live.ordered.ledgerStep(action).orElse(null)
            instanceof LedgerStep.Begun(LedgerEntry entry)
        ? live.cluster.node(entry.call().node().value())
        : action.node();
  }
}

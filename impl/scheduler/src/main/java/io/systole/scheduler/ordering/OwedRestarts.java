package io.systole.scheduler.ordering;

import com.google.common.base.Suppliers;
import io.systole.cib.history.Intent;
import io.systole.kernel.Task;
import io.systole.scheduler.actions.Action;
import io.systole.scheduler.actions.Ordering;
import io.systole.scheduler.preferences.Relation;
import io.systole.scheduler.state.Node;
import io.systole.scheduler.state.Resource;
import io.systole.scheduler.state.Role;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A lost resource has no stop that could follow the stops of its dependents. So its start waits for
 * their stops. Otherwise a later plan would find it running, and would not restart them.
 */
record OwedRestarts(LiveActions agenda) {

  void order() {
    for (Ordering ordering : agenda.orderings()) {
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
        if (local || !hasRole(first, task) || (first.isClone() && agenda.duties().stops(then))) {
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
   * The start of a clone comes after its stops. If its starts were migrations or were blocked, a
   * later plan has no start left that could pass this wait on.
   */
  private void followStopsOfClone(Resource clone, Resource then, Task task) {
    if (clone.isClone()
        && agenda.duties().stops(clone)
        && activates(task)
        && !Interleaving.standsAlone(clone, then, task)) {
      hold(then, task, ends(clone, Task.STOP), false);
    }
  }

  /** A dependent that has stopped for a clone's instance starts after that instance's stop. */
  private void keepOrderOfStops(Resource dependent, Resource base) {
    if (base.isClone() && agenda.duties().stops(base) && agenda.duties().stops(dependent)) {
      hold(
          dependent,
          Task.START,
          ends(base, Task.STOP),
          Interleaving.standsAlone(dependent, base, Task.STOP)
              || Interleaving.standsAlone(base, dependent, Task.START));
    }
  }

  static boolean restarts(Ordering ordering) {
    return Ordering.has(ordering.flags(), Relation.FIRST_IMPLIES_THEN)
        && !Ordering.has(ordering.flags(), Relation.ASYMMETRIC)
        && activates(ordering.first().task())
        && activates(ordering.then().task());
  }

  private static boolean activates(Task task) {
    return task == Task.START || task == Task.PROMOTE;
  }

  /** If a resource has the role, its own stop already follows the stops of its dependents. */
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
            .flatMap(one -> agenda.calls(one, task))
            .filter(one -> one.resource() == null || agenda.isOrder(one))
            .distinct()
            .toList());
  }

  private void hold(Resource lost, Task task, Supplier<List<Action>> ends, boolean local) {
    for (Action activation :
        agenda.within(lost).filter(one -> agenda.isOrder(one, task)).toList()) {
      agenda.hold(
          ends.get().stream().filter(end -> !local || nodeOf(end) == activation.node()).toList(),
          Stream.of(activation));
    }
  }

  private @Nullable Node nodeOf(Action action) {
    return agenda.ordered.ledgerStep(action).orElse(null) instanceof LedgerStep.Begun(Intent entry)
        ? agenda.cluster.node(entry.call().node().value())
        : action.node();
  }
}

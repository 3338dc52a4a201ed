package io.systole.scheduler.ordering;

import io.systole.kernel.Task;
import io.systole.scheduler.actions.Action;
import java.util.LinkedHashSet;
import java.util.Set;

/**
 * Breaks cycles of migrations that wait for each other to free capacity on their nodes. No
 * migration could begin otherwise, so the last planned migration does not wait.
 */
final class CapacityCycleBreaker {

  private final OrderedActions ordered;
  private final ActionDependencySearch waits;
  private final Set<ActionLink> dropped = new LinkedHashSet<>();

  CapacityCycleBreaker(OrderedActions ordered, GraphInputSelector inputs) {
    this.ordered = ordered;
    this.waits =
        new ActionDependencySearch(
            ordered, link -> !dropped.contains(link) && inputs.awaited(link));
  }

  Set<ActionLink> find() {
    for (Action action : ordered.all().reversed()) {
      if (!action.is(Task.MIGRATE_TO)) {
        continue;
      }
      for (ActionLink link : ordered.before(action)) {
        if (GraphInputSelector.isForLoad(link) && waits.through(link, action)) {
          dropped.add(link);
        }
      }
    }
    return dropped;
  }
}

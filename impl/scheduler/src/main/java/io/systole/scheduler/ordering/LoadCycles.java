package io.systole.scheduler.ordering;

import io.systole.kernel.Task;
import io.systole.scheduler.actions.Action;
import java.util.LinkedHashSet;
import java.util.Set;

/**
 * Breaks cycles of migrations that wait for each other to free capacity on their nodes. No
 * migration could begin otherwise, so the last planned migration does not wait.
 */
final class LoadCycles {

  private final OrderedActions ordered;
  private final Waits waits;
  private final Set<Link> dropped = new LinkedHashSet<>();

  LoadCycles(OrderedActions ordered, Inputs inputs) {
    this.ordered = ordered;
    this.waits = new Waits(ordered, link -> !dropped.contains(link) && inputs.awaited(link));
  }

  Set<Link> find() {
    for (Action action : ordered.all().reversed()) {
      if (!action.is(Task.MIGRATE_TO)) {
        continue;
      }
      for (Link link : ordered.before(action)) {
        if (Inputs.isForLoad(link) && waits.through(link, action)) {
          dropped.add(link);
        }
      }
    }
    return dropped;
  }
}

package io.systole.scheduler.ordering;

import io.systole.kernel.Task;
import io.systole.scheduler.actions.Action;
import java.util.LinkedHashSet;
import java.util.Set;

/**
 * Lets migrations begin that wait for each other's nodes to be rid of a load: where room is made in
 * a circle, nobody could ever begin, so that the last to be planned does not wait.
 */
final class LoadCycles {

  private final OrderedActions ordered;
  private final Waits waits;
  private final Set<Link> dropped = new LinkedHashSet<>();

  LoadCycles(OrderedActions ordered, Inputs inputs) {
    this.ordered = ordered;
    this.waits = new Waits(ordered, link -> !dropped.contains(link) && inputs.awaited(link));
  }

  /** The links that are not to be waited for. */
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

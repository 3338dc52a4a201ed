package io.systole.scheduler.ordering;

import io.systole.kernel.Task;
import io.systole.scheduler.actions.Action;
import io.systole.scheduler.state.Node;
import java.util.ArrayList;
import java.util.List;

/**
 * Breaks cycles around the stop of a guest's machine, which serves as the guest's fencing. The stop
 * must not wait for an action that needs the fencing, such as the stop of a clone with an instance
 * in the guest.
 */
final class GuestStopCycleBreaker {

  private final OrderedActions ordered;
  private final ActionDependencySearch waits;

  GuestStopCycleBreaker(OrderedActions ordered, GraphInputSelector inputs) {
    this.ordered = ordered;
    this.waits = new ActionDependencySearch(ordered, inputs::awaited);
  }

  List<ActionLink> find() {
    List<ActionLink> dropped = new ArrayList<>();
    for (Action action : ordered.all()) {
      Node node = action.node();
      if (action.is(Task.FENCE) && node != null && node.isGuest()) {
        for (ActionLink link : ordered.before(action)) {
          dropped.addAll(inTheWay(link.first(), action));
        }
      }
    }
    return dropped;
  }

  private List<ActionLink> inTheWay(Action stop, Action fencing) {
    return ordered.before(stop).stream()
        .filter(link -> stop.is(Task.STOP) && waits.through(link, fencing))
        .toList();
  }
}

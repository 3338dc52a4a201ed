package io.systole.scheduler.ordering;

import io.systole.scheduler.actions.Action;
import java.util.ArrayDeque;
import java.util.BitSet;
import java.util.Deque;
import java.util.List;
import java.util.function.Predicate;

/**
 * Finds the actions that wait for each other, directly or transitively.
 *
 * @param awaited whether a link is in the graph
 */
record Waits(OrderedActions ordered, Predicate<ActionLink> awaited) {

  /** Whether an action waits for {@code goal} through this link, directly or indirectly. */
  boolean through(ActionLink link, Action goal) {
    BitSet seen = new BitSet();
    Deque<ActionLink> open = new ArrayDeque<>(List.of(link));
    while (!open.isEmpty()) {
      ActionLink next = open.pop();
      Action first = next.first();
      if (seen.get(first.index()) || !awaited.test(next)) {
        continue;
      }
      if (first == goal) {
        return true;
      }
      seen.set(first.index());
      open.addAll(ordered.before(first));
    }
    return false;
  }
}

package io.systole.scheduler.ordering;

import io.systole.scheduler.actions.Action;
import java.util.ArrayDeque;
import java.util.BitSet;
import java.util.Deque;
import java.util.List;
import java.util.function.Predicate;

/**
 * Finds out whether one action waits for another, directly or indirectly.
 *
 * @param awaited selects the orderings that count
 */
record ActionDependencySearch(OrderedActions ordered, Predicate<ActionLink> awaited) {

  /** Whether {@code link} makes its second action wait for {@code goal}, even indirectly. */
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

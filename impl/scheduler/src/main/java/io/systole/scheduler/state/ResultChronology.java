package io.systole.scheduler.state;

import java.util.Optional;

/**
 * Decides which of two results on different nodes is the later result. Each node has its own clock
 * and counts its own calls, so the sequence of the DC's orders decides, if it is known.
 */
final class ResultChronology {

  /** The transition number of an assumed or simulated result, which counts as the newest. */
  private static final long ASSUMED = -1;

  /** The transition of a result that no DC has ordered, such as an executor's own probe. */
  private static final long UNORDERED = 0;

  private ResultChronology() {}

  /**
   * Whether {@code entry} is later than {@code since}. If that is unknown, the answer is false,
   * which at worst causes a needless stop.
   */
  static boolean follows(HistoryEntry entry, HistoryEntry since) {
    Optional<Long> own = entry.epoch();
    Optional<Long> other = since.epoch();
    if (own.isPresent() && other.isPresent()) {
      return own.get() > other.get() || (own.equals(other) && isOfLaterTransition(entry, since));
    }
    if (other.isPresent() && (entry.transition() == ASSUMED || entry.transition() == UNORDERED)) {
      return entry.transition() == ASSUMED;
    }
    return !(own.isPresent() && since.transition() == ASSUMED)
        && followsWithoutEpochs(entry, since);
  }

  /**
   * Compares entries without an epoch in their keys, which Pacemaker and older releases write. If
   * the entries were ordered by different DCs, their dates decide.
   */
  private static boolean followsWithoutEpochs(HistoryEntry entry, HistoryEntry since) {
    if (isOfLaterTransition(entry, since) || isOfLaterTransition(since, entry)) {
      return entry.transition() > since.transition();
    }
    if (entry.changed() > 0 && since.changed() > 0 && entry.changed() != since.changed()) {
      return entry.changed() > since.changed();
    }
    return HistoryEntry.compareAge(entry, since) > 0;
  }

  private static boolean isOfLaterTransition(HistoryEntry later, HistoryEntry earlier) {
    return later.coordinator().equals(earlier.coordinator())
        && earlier.transition() >= 0
        && later.transition() > earlier.transition();
  }
}

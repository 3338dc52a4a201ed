package io.systole.scheduler.state;

import java.util.Optional;

/**
 * Decides which of two operation results on different nodes is later. The nodes' clocks and call
 * ids are not comparable. So the sequence in which the DC ordered the operations decides, if that
 * sequence is known.
 */
final class ResultChronology {

  /** The transition number of a predicted or simulated result. Such a result is the newest. */
  private static final long ASSUMED = -1;

  /** The transition number in a result that no DC ordered, such as an executor's own probe. */
  private static final long UNORDERED = 0;

  private ResultChronology() {}

  /**
   * Whether the first result is later than the second. Returns false if that is unknown. A wrong
   * "false" is safe: at worst, the plan stops a resource needlessly.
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
   * Compares results that have no epoch, such as those from Pacemaker or older releases. If
   * different DCs ordered the two operations, the timestamps decide.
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

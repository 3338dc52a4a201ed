package io.systole.protocol.executor;

import com.google.common.collect.ImmutableSortedMap;
import io.systole.cib.graph.TransitionKey;
import io.systole.kernel.SortedCollections;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The history of a resource on a node, as the CIB shows it.
 *
 * @param last the result of the last non-recurring operation
 * @param recurring the last good result of each recurring operation
 * @param failure the last result that differed from the expected result
 * @param notified the last notification that has ended; not stored in the journal
 */
public record History(
    Optional<RecordedResult> last,
    ImmutableSortedMap<OperationKey, RecordedResult> recurring,
    Optional<RecordedResult> failure,
    Optional<TransitionKey> notified) {

  private static final long READERS_TICK_MILLIS = 1000;

  public static final History EMPTY =
      new History(Optional.empty(), ImmutableSortedMap.of(), Optional.empty());

  History(
      Optional<RecordedResult> last,
      ImmutableSortedMap<OperationKey, RecordedResult> recurring,
      Optional<RecordedResult> failure) {
    this(last, recurring, failure, Optional.empty());
  }

  public boolean isEmpty() {
    return last.isEmpty() && recurring.isEmpty() && failure.isEmpty();
  }

  /** Whether there is a failure with no non-recurring operation after it. */
  public boolean endsWithFailure() {
    return failure
        .filter(failed -> last.filter(later -> later.callId() > failed.callId()).isEmpty())
        .isPresent();
  }

  History with(RecordedResult entry) {
    OperationKey operation = entry.order().operation();
    if (operation.isNotification()) {
      return withNotification(entry.order().key());
    }
    Optional<RecordedResult> newFailure = entry.isFailure() ? Optional.of(entry) : failure;
    if (!operation.isRecurring()) {
      return new History(Optional.of(entry), recurring, newFailure, notified);
    }
    if (entry.isFailure()) {
      return new History(last, recurring, newFailure, notified);
    }
    return new History(
        last, SortedCollections.with(recurring, operation, entry), newFailure, notified);
  }

  /**
   * Ensures that a recurring call's result is dated later than its earlier results, even if the
   * clock was set back. All these results share a call id, so readers distinguish them only by
   * their time, in whole seconds.
   */
  RecordedResult dated(RecordedResult entry) {
    long notBefore =
        Stream.concat(recurring.values().stream(), failure.stream())
            .filter(earlier -> earlier.callId() == entry.callId())
            .mapToLong(earlier -> earlier.times().changedMillis() + READERS_TICK_MILLIS)
            .max()
            .orElse(Long.MIN_VALUE);
    return entry.changedNotBefore(notBefore);
  }

  History withoutRecurring() {
    return new History(last, ImmutableSortedMap.of(), failure, notified);
  }

  History without(OperationKey operation) {
    return new History(last, SortedCollections.without(recurring, operation), failure, notified);
  }

  History withoutFailure() {
    return new History(last, recurring, Optional.empty(), notified);
  }

  History withNotification(TransitionKey key) {
    return new History(last, recurring, failure, Optional.of(key));
  }

  History withoutNotification() {
    return new History(last, recurring, failure);
  }
}

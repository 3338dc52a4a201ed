package io.systole.coordination;

import io.systole.coordination.replica.StoreEffect;
import io.systole.coordination.store.Store;
import io.systole.coordination.store.StoreCommandResult;
import io.systole.coordination.store.StoreError;
import io.systole.coordination.store.StoreException;
import io.systole.coordination.wire.ReplicaWire.Probe;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;

/**
 * Queues the reads and lease renewals of this node's clients. A read first sends a read probe,
 * which asks other replicas for their last log index, and then waits until that index is committed.
 * One read probe runs at a time, and the reads that arrive meanwhile share the next one.
 */
final class ReadQueue {
  private static final int MAX_READS = 16_384;

  private final Deque<Waiting> unsent = new ArrayDeque<>();
  private final Deque<Waiting> probed = new ArrayDeque<>();
  private final Deque<Confirmed> confirmed = new ArrayDeque<>();
  private Optional<Probe> probe = Optional.empty();
  private long numbers;

  private record Waiting(
      OptionalLong lease, Duration since, CompletableFuture<StoreCommandResult> result) {
    void fail(StoreError why) {
      result.completeExceptionally(new StoreException(why));
    }
  }

  private record Confirmed(Waiting read, long index) {}

  CompletableFuture<StoreCommandResult> add(OptionalLong lease, Duration now) {
    Waiting read = new Waiting(lease, now, new CompletableFuture<>());
    if (unsent.size() + confirmed.size() >= MAX_READS) {
      read.fail(StoreError.BUSY);
    } else {
      unsent.add(read);
    }
    return read.result();
  }

  /** The next query for the replicas' last log index; empty if one is open or no read waits. */
  Optional<Probe> nextProbe() {
    if (probe.isPresent() || unsent.isEmpty()) {
      return Optional.empty();
    }
    Probe.Builder next = Probe.newBuilder().setNumber(++numbers);
    while (!unsent.isEmpty()) {
      unsent.getFirst().lease().ifPresent(next::addLeases);
      probed.add(unsent.removeFirst());
    }
    probe = Optional.of(next.build());
    return probe;
  }

  Optional<Probe> underWay() {
    return probe;
  }

  void confirm(StoreEffect.Confirm confirm) {
    if (confirm.probe() == numbers) {
      probe = Optional.empty();
      while (!probed.isEmpty()) {
        confirmed.add(new Confirmed(probed.removeFirst(), confirm.index()));
      }
    }
  }

  void answer(long index, Store committed) {
    while (!confirmed.isEmpty() && confirmed.getFirst().index() <= index) {
      confirmed.removeFirst().read().result().complete(StoreCommandResult.to(committed));
    }
  }

  /**
   * Requeues all pending reads when the store's round ends. The log indexes that they were waiting
   * for are no longer valid.
   */
  void askAgain() {
    probe = Optional.empty();
    while (!probed.isEmpty()) {
      unsent.addFirst(probed.removeLast());
    }
    while (!confirmed.isEmpty()) {
      unsent.addFirst(confirmed.removeLast().read());
    }
  }

  void failBefore(Duration time) {
    while (!confirmed.isEmpty() && confirmed.getFirst().read().since().compareTo(time) <= 0) {
      confirmed.removeFirst().read().fail(StoreError.UNAVAILABLE);
    }
    for (Deque<Waiting> reads : List.of(probed, unsent)) {
      while (!reads.isEmpty() && reads.getFirst().since().compareTo(time) <= 0) {
        reads.removeFirst().fail(StoreError.UNAVAILABLE);
      }
    }
  }
}

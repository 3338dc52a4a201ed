package io.systole.coordination;

import com.google.common.collect.ImmutableList;
import io.systole.coordination.store.StoreCommandResult;
import io.systole.coordination.store.StoreError;
import io.systole.coordination.store.StoreException;
import io.systole.coordination.wire.StoreWire.StoreCommand;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;

/** The commands of this node's clients, from their arrival until their result. */
final class WriteQueue {
  private static final int MAX_REQUESTS = 8192;
  private static final long MAX_WAITING_BYTES = 16 << 20;
  private static final int MAX_BATCH_BYTES = 1 << 20;

  /** The most batches under way at once. Further commands wait and share the next batch. */
  private static final int MAX_BATCHES = 4;

  /**
   * A batch is full at this many commands, or at a size of {@code FULL_BYTES}. A smaller batch
   * waits for earlier batches, because each batch costs messages and a disk sync on every replica.
   */
  private static final int FULL_COMMANDS = 8;

  private static final int FULL_BYTES = 64 << 10;

  private final Deque<Waiting> unsent = new ArrayDeque<>();
  private final TreeMap<Long, Waiting> sent = new TreeMap<>();

  /** For each batch of commands that was sent and has no result yet, its last command's number. */
  private final NavigableSet<Long> batches = new TreeSet<>();

  private long numbers;
  private long unsentBytes;

  private record Waiting(
      StoreCommand command, Duration since, CompletableFuture<StoreCommandResult> result) {
    void fail(StoreError why) {
      result.completeExceptionally(new StoreException(why));
    }
  }

  /** Starts the command numbers at random, so that they differ from an earlier process's. */
  void numberFrom(long random) {
    numbers = random >>> 2;
  }

  CompletableFuture<StoreCommandResult> add(StoreCommand.Builder command, Duration now) {
    Waiting request =
        new Waiting(command.setNumber(++numbers).build(), now, new CompletableFuture<>());
    if (unsent.size() >= MAX_REQUESTS || unsentBytes >= MAX_WAITING_BYTES) {
      request.fail(StoreError.BUSY);
    } else {
      unsent.add(request);
      unsentBytes += request.command().getSerializedSize();
    }
    return request.result();
  }

  Optional<ImmutableList<StoreCommand>> nextBatch() {
    boolean full = unsent.size() >= FULL_COMMANDS || unsentBytes >= FULL_BYTES;
    if (unsent.isEmpty() || batches.size() >= (full ? MAX_BATCHES : 1)) {
      return Optional.empty();
    }
    ImmutableList.Builder<StoreCommand> batch = ImmutableList.builder();
    long rest = Math.max(0, unsentBytes - MAX_BATCH_BYTES);
    while (unsentBytes > rest) {
      Waiting request = next();
      sent.put(request.command().getNumber(), request);
      batch.add(request.command());
    }
    batches.add(sent.lastKey());
    return Optional.of(batch.build());
  }

  void answer(Map<Long, StoreCommandResult> results) {
    results.forEach((number, applied) -> {
      batches.remove(number);
      Waiting request = sent.remove(number);
      if (request != null) {
        applied.error().ifPresentOrElse(request::fail, () -> request.result().complete(applied));
      }
    });
  }

  /** Requeues the sent commands that the log of a new store term does not contain. */
  void sendAgain() {
    batches.clear();
    while (!sent.isEmpty()) {
      Waiting request = sent.pollLastEntry().getValue();
      unsent.addFirst(request);
      unsentBytes += request.command().getSerializedSize();
    }
  }

  /** Fails the sent commands. They may or may not have been applied. */
  void failSent() {
    while (!sent.isEmpty()) {
      sent.pollFirstEntry().getValue().fail(StoreError.UNAVAILABLE);
    }
  }

  void failBefore(Duration time) {
    while (!sent.isEmpty() && sent.firstEntry().getValue().since().compareTo(time) <= 0) {
      sent.pollFirstEntry().getValue().fail(StoreError.UNAVAILABLE);
    }
    while (!unsent.isEmpty() && unsent.getFirst().since().compareTo(time) <= 0) {
      next().fail(StoreError.UNAVAILABLE);
    }
  }

  private Waiting next() {
    unsentBytes -= unsent.getFirst().command().getSerializedSize();
    return unsent.removeFirst();
  }
}

package io.systole.protocol.executor;

import java.util.Optional;
import java.util.function.BiFunction;
import org.pcollections.TreePMap;

/**
 * Decides which resource of an executor runs a call next. There are three first-in, first-out
 * queues, each with its own limit of concurrent calls.
 *
 * @param admitted has no limit. It holds the operations of remote connections, and the orders that
 *     the DC has already counted against the node's limit.
 * @param limited has the executor's limit. It holds probes, and orders of a DC without a ledger.
 * @param recurring has the limit {@link #MAX_RECURRING}. It holds recurring operations.
 */
record CallQueues(Lane admitted, Lane limited, Lane recurring) {
  /** The most recurring operations that run at once. Each is a process. */
  static final int MAX_RECURRING = 128;

  static final CallQueues EMPTY = new CallQueues(Lane.EMPTY, Lane.EMPTY, Lane.EMPTY);

  private enum Kind {
    ADMITTED,
    LIMITED,
    RECURRING
  }

  /**
   * One queue.
   *
   * @param due the ids of the idle resources with a waiting call, by position in the queue
   * @param turns the position of each resource in {@code due}
   */
  record Lane(TreePMap<Long, String> due, TreePMap<String, Long> turns, int running) {
    static final Lane EMPTY = new Lane(TreePMap.empty(), TreePMap.empty(), 0);

    private Lane with(String id, boolean waits, int begun) {
      Long turn = turns.get(id);
      if (waits && turn == null) {
        long last = due.isEmpty() ? 0 : due.lastKey() + 1;
        return new Lane(due.plus(last, id), turns.plus(id, last), running + begun);
      }
      if (!waits && turn != null) {
        return new Lane(due.minus(turn), turns.minus(id), running + begun);
      }
      return begun == 0 ? this : new Lane(due, turns, running + begun);
    }

    private Optional<String> next(int limit) {
      return running < limit && !due.isEmpty()
          ? Optional.of(due.firstEntry().getValue())
          : Optional.empty();
    }
  }

  CallQueues replacing(String id, Optional<ManagedResource> old, Optional<ManagedResource> now) {
    Optional<Kind> ran = old.flatMap(ManagedResource::running).map(CallQueues::kind);
    Optional<Kind> runs = now.flatMap(ManagedResource::running).map(CallQueues::kind);
    Optional<Kind> waits =
        now.filter(resource -> runs.isEmpty() && !resource.waiting().isEmpty())
            .map(resource -> kind(resource.waiting().getFirst()));
    BiFunction<Lane, Kind, Lane> changed =
        (lane, kind) -> lane.with(id, count(waits, kind) > 0, count(runs, kind) - count(ran, kind));
    return new CallQueues(
        changed.apply(admitted, Kind.ADMITTED),
        changed.apply(limited, Kind.LIMITED),
        changed.apply(recurring, Kind.RECURRING));
  }

  Optional<String> next(int limit) {
    return admitted
        .next(Integer.MAX_VALUE)
        .or(() -> limited.next(limit))
        .or(() -> recurring.next(MAX_RECURRING));
  }

  int running() {
    return admitted.running + limited.running + recurring.running;
  }

  boolean areWithin(int limit) {
    return limited.running <= limit && recurring.running <= MAX_RECURRING;
  }

  private static int count(Optional<Kind> found, Kind kind) {
    return found.isPresent() && found.get() == kind ? 1 : 0;
  }

  private static Kind kind(Call call) {
    if (call.order().agent().isConnection()) {
      return Kind.ADMITTED;
    }
    if (call.operation().isRecurring()) {
      return Kind.RECURRING;
    }
    return call.order().isAdmitted() ? Kind.ADMITTED : Kind.LIMITED;
  }
}

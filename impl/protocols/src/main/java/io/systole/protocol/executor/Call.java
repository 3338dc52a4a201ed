package io.systole.protocol.executor;

import io.systole.kernel.Epoch;
import io.systole.kernel.OmittedIfEmpty;

/**
 * An order that was taken: one run of an agent, or all runs of one that recurs.
 *
 * @param id from 1, grows with each order that this node takes
 * @param epoch under which it was ordered
 * @param orderedMillis when, since 1970
 * @param again whether this run repeats one whose result was reported, so that only a change is
 *     news
 * @param failures how many of its last runs in a row have failed, and were tolerated
 */
public record Call(
    long id,
    OperationOrder order,
    Epoch epoch,
    long orderedMillis,
    boolean again,
    @OmittedIfEmpty long failures) {

  /** A call that has not failed. */
  public Call(long id, OperationOrder order, Epoch epoch, long orderedMillis, boolean again) {
    this(id, order, epoch, orderedMillis, again, 0);
  }

  /** The run after one whose result was reported. */
  Call repeated() {
    return again && failures == 0 ? this : new Call(id, order, epoch, orderedMillis, true);
  }

  Call withFailures(long count) {
    return new Call(id, order, epoch, orderedMillis, again, count);
  }

  /** How long its agent waits to begin, while the call already counts as running. */
  public long delayMillis() {
    if (operation().isRecurring()) {
      return 0;
    }
    return failures > 0 ? order.policy().pauseMillis(failures) : order.startDelayMillis();
  }

  /** Whether it is a probe that the executor runs without an order; see {@link Reprobes}. */
  public boolean isReprobe() {
    return again && operation().isProbe();
  }

  public OperationKey operation() {
    return order.operation();
  }

  Call under(Epoch other) {
    return new Call(id, order, other, orderedMillis, again, failures);
  }

  /** The entry for an outcome that no agent has given. */
  Entry unrun(Outcome outcome) {
    return new Entry(id, order, outcome, new Entry.Times(orderedMillis, 0, 0));
  }

  Call with(OperationOrder other) {
    return new Call(id, other, epoch, orderedMillis, again, failures);
  }
}

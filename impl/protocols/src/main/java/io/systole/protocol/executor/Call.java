package io.systole.protocol.executor;

import io.systole.kernel.Epoch;

/**
 * An order that was taken: one run of an agent, or all runs of one that recurs.
 *
 * @param id from 1, grows with each order that this node takes
 * @param epoch under which it was ordered
 * @param orderedMillis when, since 1970
 * @param again whether this run repeats one whose result was reported, so that only a change is
 *     news
 */
public record Call(long id, OperationOrder order, Epoch epoch, long orderedMillis, boolean again) {

  Call repeated() {
    return again ? this : new Call(id, order, epoch, orderedMillis, true);
  }

  /** Whether it is a probe that the executor runs without an order; see {@link Reprobes}. */
  public boolean isReprobe() {
    return again && operation().isProbe();
  }

  public OperationKey operation() {
    return order.operation();
  }

  Call under(Epoch other) {
    return new Call(id, order, other, orderedMillis, again);
  }

  /** The entry for an outcome that no agent has given. */
  Entry unrun(Outcome outcome) {
    return new Entry(id, order, outcome, new Entry.Times(orderedMillis, 0, 0));
  }

  Call with(OperationOrder other) {
    return new Call(id, other, epoch, orderedMillis, again);
  }
}

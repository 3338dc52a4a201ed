package io.systole.protocol.executor;

import io.systole.kernel.Epoch;
import io.systole.kernel.OmittedIfEmpty;

/**
 * An accepted order: one run of an agent, or all runs of a recurring operation.
 *
 * @param id starts at 1, and grows with each order that this node accepts
 * @param orderedMillis the time of the order, since 1970
 * @param again whether a result was already reported, so that only a changed result is reported
 * @param failures the number of consecutive failures that were retried instead of recorded
 */
public record Call(
    long id,
    OperationOrder order,
    Epoch epoch,
    long orderedMillis,
    boolean again,
    @OmittedIfEmpty long failures) {

  public Call(long id, OperationOrder order, Epoch epoch, long orderedMillis, boolean again) {
    this(id, order, epoch, orderedMillis, again, 0);
  }

  Call repeated() {
    return again && failures == 0 ? this : new Call(id, order, epoch, orderedMillis, true);
  }

  Call withFailures(long count) {
    return new Call(id, order, epoch, orderedMillis, again, count);
  }

  /** The delay before the agent runs. Other calls of the same resource must wait meanwhile. */
  public long delayMillis() {
    if (operation().isRecurring()) {
      return 0;
    }
    return failures > 0 ? order.policy().pauseMillis(failures) : order.startDelayMillis();
  }

  /** Whether the call is a probe that runs without an order; see {@link Reprobes}. */
  public boolean isReprobe() {
    return again && operation().isProbe();
  }

  public OperationKey operation() {
    return order.operation();
  }

  Call under(Epoch other) {
    return new Call(id, order, other, orderedMillis, again, failures);
  }

  RecordedResult unrun(Outcome outcome) {
    return new RecordedResult(id, order, outcome, new RecordedResult.Times(orderedMillis, 0, 0));
  }

  Call with(OperationOrder other) {
    return new Call(id, other, epoch, orderedMillis, again, failures);
  }
}

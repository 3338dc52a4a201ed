package io.systole.protocol.executor;

import com.google.common.collect.ImmutableSortedMap;
import io.systole.kernel.OcfResult;
import io.systole.kernel.SortedCollections;
import io.systole.kernel.Task;
import java.util.Optional;

/** The record of a call that has ended. */
public record RecordedResult(long callId, OperationOrder order, Outcome outcome, Times times) {

  /**
   * The times of a call.
   *
   * @param changedMillis when the call began, in milliseconds since 1970. For a recurring call,
   *     this is the latest run whose result differed from the run before
   * @param queuedMillis how long the call waited
   * @param tookMillis how long the call ran
   */
  public record Times(long changedMillis, long queuedMillis, long tookMillis) {}

  RecordedResult changedNotBefore(long changedMillis) {
    return new RecordedResult(
        callId,
        order,
        outcome,
        new Times(
            Math.max(times.changedMillis(), changedMillis),
            times.queuedMillis(),
            times.tookMillis()));
  }

  /** Whether the result shows the resource as inactive, by the scheduler's rules. */
  public boolean showsStopped() {
    if (outcome.opStatus() != Outcome.DONE) {
      return outcome.opStatus() == Outcome.NO_AGENT && order.operation().isProbe();
    }
    int rc = outcome.rcCode();
    boolean unusable = rc == OcfResult.NOT_INSTALLED || rc == OcfResult.INVALID_PARAMETER;
    return order.operation().isStop()
        ? rc == OcfResult.OK
        : order.operation().isProbe() && (rc == OcfResult.NOT_RUNNING || unusable);
  }

  enum State {
    STOPPED,
    STARTED,
    PROMOTED
  }

  /** The resource's state according to this result; empty after a failure or a migration away. */
  Optional<State> shownState() {
    if (showsStopped()) {
      return Optional.of(State.STOPPED);
    }
    boolean active =
        order.operation().isProbe()
            ? outcome.findsActive()
            : !isFailure() && order.operation().task() != Task.MIGRATE_TO;
    return active
        ? Optional.of(showsPromoted() ? State.PROMOTED : State.STARTED)
        : Optional.empty();
  }

  boolean isFailure() {
    return outcome.isFailure(order.key());
  }

  boolean showsPromoted() {
    return order.operation().task() == Task.PROMOTE
        || outcome.rcCode() == OcfResult.PROMOTED
        || outcome.rcCode() == OcfResult.DEGRADED_PROMOTED;
  }

  RecordedResult after(RecordedResult replaced) {
    String call = Long.toString(replaced.callId);
    return of(
        order.operation(),
        SortedCollections.with(order.parameters(), OperationOrder.REPLACED_CALL, call));
  }

  RecordedResult asStartedBy(OperationOrder start) {
    return new RecordedResult(callId, order.asStartedBy(start), outcome, times);
  }

  RecordedResult as(String operation) {
    return of(OperationKey.once(operation), order.parameters());
  }

  private RecordedResult of(OperationKey operation, ImmutableSortedMap<String, String> parameters) {
    OperationOrder other =
        new OperationOrder(order.key(), order.resource(), order.agent(), operation, parameters);
    return new RecordedResult(callId, other, outcome, times);
  }
}

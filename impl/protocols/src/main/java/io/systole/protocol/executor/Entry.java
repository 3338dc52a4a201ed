package io.systole.protocol.executor;

import com.google.common.collect.ImmutableSortedMap;
import io.systole.kernel.OcfResult;
import io.systole.kernel.SortedCollections;
import io.systole.kernel.Task;
import java.util.Optional;

/**
 * The record of a call that has ended.
 *
 * @param callId of the {@link Call}
 * @param outcome how it ended
 * @param times when, and how long
 */
public record Entry(long callId, OperationOrder order, Outcome outcome, Times times) {

  /**
   * When a call ran.
   *
   * @param changedMillis when it last ran with another result than before, since 1970
   * @param queuedMillis how long it waited
   * @param tookMillis how long it ran
   */
  public record Times(long changedMillis, long queuedMillis, long tookMillis) {}

  /**
   * The same, but {@code changed} no earlier than that.
   *
   * @param changedMillis since 1970
   */
  Entry changedNotBefore(long changedMillis) {
    return new Entry(
        callId,
        order,
        outcome,
        new Times(
            Math.max(times.changedMillis(), changedMillis),
            times.queuedMillis(),
            times.tookMillis()));
  }

  /** Whether the resource was not active when the call ended, as the scheduler reads it, too. */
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

  /** The states in which a resource needs no recovery. */
  enum State {
    STOPPED,
    STARTED,
    PROMOTED
  }

  /** The state in which the call has left the resource; empty if it failed or is moving away. */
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

  /** The same result, with the call of the entry whose place it takes in the history. */
  Entry after(Entry replaced) {
    String call = Long.toString(replaced.callId);
    return of(
        order.operation(),
        SortedCollections.with(order.parameters(), OperationOrder.REPLACED_CALL, call));
  }

  /** The same result, with the parameters of a start. */
  Entry asStartedBy(OperationOrder start) {
    return new Entry(callId, order.asStartedBy(start), outcome, times);
  }

  /** The same result, of another operation. */
  Entry as(String operation) {
    return of(OperationKey.once(operation), order.parameters());
  }

  private Entry of(OperationKey operation, ImmutableSortedMap<String, String> parameters) {
    OperationOrder other =
        new OperationOrder(order.key(), order.resource(), order.agent(), operation, parameters);
    return new Entry(callId, other, outcome, times);
  }
}

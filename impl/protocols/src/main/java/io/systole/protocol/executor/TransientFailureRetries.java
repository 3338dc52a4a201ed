package io.systole.protocol.executor;

import io.systole.cib.history.OperationRecord;
import io.systole.kernel.OcfResult;
import io.systole.kernel.Task;
import io.systole.protocol.executor.ExecutorEffect.Run;
import io.systole.protocol.executor.ExecutorEffect.SetTimer;
import io.systole.protocol.executor.ExecutorEffect.TellTolerated;
import java.util.Objects;

/**
 * Retries an operation after a failure that may be temporary (ADR 69). The executor does not record
 * the failure in the resource's history. So the DC only sees a start that takes longer, or a
 * monitor that still succeeds.
 *
 * <p>Spec: {@code Stumbled} of ExecutorNode and of MonitorsNode.
 */
final class TransientFailureRetries {
  private TransientFailureRetries() {}

  static boolean allows(
      ResourceWatchState watches, ManagedResource resource, RecordedResult result) {
    Call call = resource.running().orElseThrow();
    return result.outcome().isFailureOf(call.order())
        && !resource.unwanted()
        && !call.isReprobe()
        && call.failures() < call.order().policy().tolerated()
        && mayPass(result)
        && (!call.operation().isRecurring()
            || (watches.evidence(resource.id()).isEmpty() && countsAsGood(resource, call)));
  }

  /** Schedules the retry of a failed call. Meanwhile a non-recurring call blocks the resource. */
  static void tryAgain(ExecutorStepBuilder draft, ManagedResource resource, RecordedResult result) {
    Call call = resource.running().orElseThrow();
    long failures = call.failures() + 1;
    if (call.operation().isRecurring()) {
      ManagedResource good =
          recurrence(resource, call).told().isPresent()
              ? resource
              : ExecutorMachine.confirmed(draft, resource, call);
      draft.put(good.idle().recur(recurrence(good, call).after(failures)));
      EarlyMonitors.drop(draft, resource.id(), call);
      draft.act(new TellTolerated(result, failures));
      draft.act(new SetTimer(call.id(), call.order().policy().pauseMillis(failures)));
    } else {
      Call next = call.withFailures(failures);
      draft.put(resource.running(next));
      draft.act(new TellTolerated(result, failures));
      draft.act(new Run(next, resource.isStartedFenceDevice()));
    }
  }

  /** Whether a failure may be temporary, like a timeout and unlike a wrong configuration. */
  private static boolean mayPass(RecordedResult result) {
    Outcome outcome = result.outcome();
    OperationOrder order = result.order();
    Task task = order.operation().task();
    if (outcome.opStatus() != Outcome.DONE) {
      return outcome.opStatus() == OperationRecord.TIMEOUT
          || (outcome.opStatus() == Outcome.ERROR
              && outcome.rcCode() == OcfResult.ERROR
              && !outcome.equals(Outcome.INTERRUPTED));
    }
    int rc = OcfResult.withoutDegradation(outcome.rcCode());
    if (rc == OcfResult.NOT_RUNNING) {
      return task == Task.START || task == Task.STOP;
    }
    if (rc == OcfResult.PROMOTED) {
      return task.takesDown();
    }
    if (rc == OcfResult.PROMOTED_FAILED) {
      return task == Task.MONITOR
          ? order.key().targetRc() == OcfResult.PROMOTED
          : task != Task.START;
    }
    return rc == OcfResult.ERROR || rc > OcfResult.PROMOTED_FAILED;
  }

  /**
   * Whether the executor may hide a monitor's failure from the DC while it retries the monitor. It
   * may if the last reported result was a success. If nothing was reported yet, it may unless the
   * resource should be stopped or has already failed.
   */
  private static boolean countsAsGood(ManagedResource resource, Call call) {
    OperationOrder order = call.order();
    return recurrence(resource, call)
        .told()
        .map(told -> !told.isFailureOf(order))
        .orElseGet(() -> order.key().targetRc() != OcfResult.NOT_RUNNING && !isFailed(resource));
  }

  private static boolean isFailed(ManagedResource resource) {
    return resource.history().endsWithFailure()
        && resource
            .history()
            .failure()
            .filter(last -> last.outcome().isFailureOf(last.order()))
            .isPresent();
  }

  private static RecurringCall recurrence(ManagedResource resource, Call call) {
    return Objects.requireNonNull(resource.recurring().get(call.operation()));
  }
}

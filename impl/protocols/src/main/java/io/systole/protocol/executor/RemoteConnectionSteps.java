package io.systole.protocol.executor;

import com.google.common.collect.ImmutableList;
import io.systole.kernel.Step;
import io.systole.protocol.executor.ExecutorEffect.Kill;
import io.systole.protocol.executor.ExecutorEffect.SetTimer;
import io.systole.protocol.executor.ExecutorEffect.Tell;
import java.util.Optional;

/** The executor's steps when a connection to a remote node begins or is lost (ADR 65). */
final class RemoteConnectionSteps {

  private RemoteConnectionSteps() {}

  /**
   * Resets a remote node's executor when a cluster node connects to it. The history, the monitors
   * and the waiting orders are dropped, so that no old order begins afterward. The executor keeps
   * the list of possibly active resources, and the parameters of their starts.
   *
   * <p>A running agent still blocks its resource. The agent's result only updates that list, and is
   * not reported. Spec: ExecutorNode!Joined.
   */
  static Step<ExecutorState, ExecutorEffect> joined(
      ExecutorState state, ExecutorEvent.Joined event) {
    ExecutorStepBuilder draft = new ExecutorStepBuilder(state);
    draft.adopt(event.epoch());
    draft.forgetOrders(Math.max(state.lastCallId(), event.lastCallId()));
    for (ManagedResource resource : state.resources().values()) {
      ManagedResource left = ExecutorMachine.ceaseAll(draft, resource);
      Optional<Call> running = left.running();
      running
          .filter(call -> call.operation().isProbe() && !left.unwanted())
          .ifPresent(call -> draft.act(new Kill(call.id())));
      ManagedResource claim = left.onlyClaim();
      draft.put(running.map(call -> claim.awaiting(call.under(event.epoch()))).orElse(claim));
    }
    return draft.step();
  }

  /**
   * Cancels a resource's queued orders, so that the DC plans again. The remote node has reconnected
   * while an agent was running, and the orders had to wait for that agent. The DC did not expect
   * the delay. The orders may be wrong by now, for example if maintenance has begun.
   *
   * <p>Spec: ExecutorNode!Ended.
   */
  static ManagedResource returnChanges(ExecutorStepBuilder draft, ManagedResource resource) {
    ImmutableList<Call> changes =
        resource.waiting().stream()
            .filter(call -> !call.operation().isMonitor() && !call.order().isAdmittedByHost())
            .filter(call -> !call.again())
            .collect(ImmutableList.toImmutableList());
    return ExecutorMachine.giveUp(draft, resource, changes, Outcome.OUTDATED);
  }

  /** Handles a lost connection. Unfinished orders count as failed, as they might have begun. */
  static Step<ExecutorState, ExecutorEffect> lost(ExecutorState state, long atMillis) {
    ExecutorStepBuilder draft = new ExecutorStepBuilder(state);
    for (ManagedResource resource : state.resources().values()) {
      ManagedResource left = resource.idle().withWaiting(ImmutableList.of());
      for (Call call : resource.unreported().toList()) {
        RecordedResult entry =
            new RecordedResult(
                call.id(), call.order(), Outcome.CUT_OFF, new RecordedResult.Times(atMillis, 0, 0));
        left = left.with(left.history().with(entry)).with(left.claim().during(call.order()));
        if (call.operation().isRecurring()) {
          left = left.recur(RecurringCall.first(call).told(Outcome.CUT_OFF));
        }
        draft.act(new Tell(entry));
      }
      for (RecurringCall recurrence : left.recurring().values()) {
        Call call = recurrence.call();
        draft.act(new SetTimer(call.id(), call.operation().intervalMillis()));
      }
      draft.put(left);
    }
    return draft.step();
  }
}

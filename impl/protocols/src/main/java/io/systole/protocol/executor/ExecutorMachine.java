package io.systole.protocol.executor;

import com.google.common.collect.ImmutableList;
import io.systole.kernel.Epoch;
import io.systole.kernel.Machine;
import io.systole.kernel.OcfResult;
import io.systole.kernel.Step;
import io.systole.protocol.executor.ExecutorEffect.CancelTimer;
import io.systole.protocol.executor.ExecutorEffect.Kill;
import io.systole.protocol.executor.ExecutorEffect.SetTimer;
import io.systole.protocol.executor.ExecutorEffect.Tell;
import io.systole.protocol.executor.ExecutorEffect.TellForgotten;
import io.systole.protocol.executor.ExecutorEvent.CancelOrdered;
import io.systole.protocol.executor.ExecutorEvent.ConnectionLost;
import io.systole.protocol.executor.ExecutorEvent.Ended;
import io.systole.protocol.executor.ExecutorEvent.EpochSeen;
import io.systole.protocol.executor.ExecutorEvent.FailureCleaned;
import io.systole.protocol.executor.ExecutorEvent.ForgetOrdered;
import io.systole.protocol.executor.ExecutorEvent.Hinted;
import io.systole.protocol.executor.ExecutorEvent.Joined;
import io.systole.protocol.executor.ExecutorEvent.Ordered;
import io.systole.protocol.executor.ExecutorEvent.Reconnected;
import io.systole.protocol.executor.ExecutorEvent.Restarted;
import io.systole.protocol.executor.ExecutorEvent.TimerFired;
import io.systole.protocol.executor.ExecutorEvent.WatchesWanted;
import java.util.Optional;

/**
 * The state machine of a node's executor, which decides when each agent runs. The calls of one
 * resource run one at a time, in the sequence in which their orders arrived. Calls of different
 * resources run in parallel, within the limits of {@link CallQueues}.
 *
 * <ul>
 *   <li>An order is accepted only once, and only from the newest known DC. When the DC changes,
 *       orders that have not begun are dropped.
 *   <li>A recurring call is repeated until it is cancelled, an order changes the resource's role,
 *       or a probe finds the resource stopped. The first result is reported, and later results only
 *       if they differ. {@link EarlyMonitors} runs a monitor at once if a watched process ends.
 *   <li>{@link TransientFailureRetries} retries a call after a temporary failure, if the order
 *       allows retries.
 *   <li>An order is stored in the journal before it runs, and a result before it is reported. So a
 *       restarted executor knows which orders it has accepted and which results it has reported.
 *   <li>After a restart of the executor, {@link Reprobes} checks the resources again, since their
 *       state may have changed meanwhile.
 *   <li>A {@link LocalClaim} records that a resource may be active, even if its history is deleted.
 * </ul>
 */
public final class ExecutorMachine
    implements Machine<ExecutorState, ExecutorEvent, ExecutorEffect> {

  /**
   * The DC waits for a recurring operation's first result. If {@code start-delay} exceeds this
   * limit, the executor reports success in advance, so that the DC can go on.
   */
  static final long MAX_AWAITED_DELAY_MILLIS = 30_000;

  @Override
  public Step<ExecutorState, ExecutorEffect> step(ExecutorState state, ExecutorEvent event) {
    return switch (event) {
      case EpochSeen(Epoch epoch) -> epochSeen(state, epoch);
      case Ordered ordered -> ordered(state, ordered);
      case CancelOrdered cancel -> cancelOrdered(state, cancel);
      case ForgetOrdered forget -> forgetOrdered(state, forget);
      case FailureCleaned cleaned -> failureCleaned(state, cleaned);
      case Ended ended -> ended(state, ended);
      case TimerFired(long callId) -> timerFired(state, callId);
      case WatchesWanted wanted -> EarlyMonitors.watchesWanted(state, wanted.resources());
      case Hinted hinted -> EarlyMonitors.hinted(state, hinted);
      case Restarted(long atMillis) -> restarted(state, atMillis, /* agentsGoOn= */ false);
      case Reconnected(long atMillis) -> restarted(state, atMillis, /* agentsGoOn= */ true);
      case Joined joined -> RemoteConnectionSteps.joined(state, joined);
      case ConnectionLost(long atMillis) -> RemoteConnectionSteps.lost(state, atMillis);
    };
  }

  private static Step<ExecutorState, ExecutorEffect> epochSeen(ExecutorState state, Epoch epoch) {
    if (epoch.compareTo(state.epoch()) < 0) {
      return Step.refuse(state, ExecutorRefusal.STALE_EPOCH);
    }
    return adopt(state, epoch).step();
  }

  private static Step<ExecutorState, ExecutorEffect> ordered(ExecutorState state, Ordered event) {
    OperationOrder order = event.order();
    Optional<ExecutorRefusal> refusal = refusal(state, event.epoch(), order);
    if (refusal.isPresent()) {
      return Step.refuse(state, refusal.get());
    }
    ExecutorStepBuilder draft = adopt(state, event.epoch());
    draft.take(order);
    Call call = new Call(draft.state().lastCallId(), order, event.epoch(), event.atMillis(), false);
    ManagedResource resource = draft.resource(order.resource(), order.agent());
    if (call.operation().endsRecurring(order.agent().isConnection())) {
      resource = ceaseAll(draft, resource);
    }
    if (call.operation().isStop()) {
      resource = Reprobes.beforeStop(draft, resource);
    }
    if (call.operation().isRecurring()) {
      resource = cease(draft, resource, call.operation()).recur(RecurringCall.first(call));
    }
    if (call.operation().isRecurring() && order.startDelayMillis() > 0) {
      draft.act(new SetTimer(call.id(), order.startDelayMillis()));
      if (order.startDelayMillis() > MAX_AWAITED_DELAY_MILLIS) {
        resource = confirmed(draft, resource, call);
      }
    } else {
      resource = resource.queue(call);
    }
    draft.put(resource);
    return draft.step();
  }

  /** Reports success for a recurring call before its first real result, so the DC can go on. */
  static ManagedResource confirmed(ExecutorStepBuilder draft, ManagedResource resource, Call call) {
    RecordedResult entry = call.unrun(new Outcome(call.order().key().targetRc(), Outcome.DONE, ""));
    draft.act(new Tell(entry));
    return resource
        .recur(RecurringCall.first(call).told(entry.outcome()))
        .with(resource.history().with(entry));
  }

  private static Optional<ExecutorRefusal> refusal(
      ExecutorState state, Epoch epoch, OperationOrder order) {
    if (epoch.compareTo(state.epoch()) < 0) {
      return Optional.of(ExecutorRefusal.STALE_EPOCH);
    }
    ManagedResource known = state.resources().get(order.resource());
    if (state.received().has(order.key()) || (known != null && known.has(order.key()))) {
      return Optional.of(ExecutorRefusal.ALREADY_ORDERED);
    }
    if (state.received().isPast(order.key())) {
      return Optional.of(ExecutorRefusal.STALE_TRANSITION);
    }
    if (known == null) {
      return state.resources().size() < ExecutorState.MAX_RESOURCES
          ? Optional.empty()
          : Optional.of(ExecutorRefusal.TOO_MANY_RESOURCES);
    }
    boolean full =
        known.waiting().size() >= ExecutorState.MAX_WAITING
            || known.recurring().size() >= ExecutorState.MAX_WAITING;
    return full ? Optional.of(ExecutorRefusal.QUEUE_FULL) : Optional.empty();
  }

  private static Step<ExecutorState, ExecutorEffect> cancelOrdered(
      ExecutorState state, CancelOrdered event) {
    if (event.epoch().compareTo(state.epoch()) < 0) {
      return Step.refuse(state, ExecutorRefusal.STALE_EPOCH);
    }
    ManagedResource known = state.resources().get(event.resource());
    if (known == null
        || (!known.recurring().containsKey(event.operation())
            && !known.history().recurring().containsKey(event.operation()))) {
      return Step.refuse(state, ExecutorRefusal.NOTHING_TO_CANCEL);
    }
    ExecutorStepBuilder draft = adopt(state, event.epoch());
    // The resource may be gone here: adopt() drops an older DC's queued calls, and the executor
    // forgets a resource that has no calls, history or claim.
    draft
        .known(event.resource())
        .map(resource -> cease(draft, resource, event.operation()))
        .ifPresent(r -> draft.put(r.with(r.history().without(event.operation()))));
    return draft.step();
  }

  private static Step<ExecutorState, ExecutorEffect> forgetOrdered(
      ExecutorState state, ForgetOrdered event) {
    if (event.epoch().compareTo(state.epoch()) < 0) {
      return Step.refuse(state, ExecutorRefusal.STALE_EPOCH);
    }
    ExecutorStepBuilder draft = adopt(state, event.epoch());
    draft
        .known(event.resource())
        .ifPresent(resource -> draft.put(ceaseAll(draft, resource).with(History.EMPTY)));
    draft.act(new TellForgotten(event.resource(), event.key().toString()));
    return draft.step();
  }

  private static Step<ExecutorState, ExecutorEffect> failureCleaned(
      ExecutorState state, FailureCleaned event) {
    ExecutorStepBuilder draft = new ExecutorStepBuilder(state);
    Optional<ManagedResource> resource = draft.known(event.resource());
    resource
        .flatMap(known -> known.history().failure())
        .filter(failure -> failure.callId() == event.callId())
        .filter(failure -> failure.times().changedMillis() / 1000 == event.changedSeconds())
        .ifPresent(failure -> forgetFailure(draft, resource.orElseThrow(), failure));
    return draft.step();
  }

  /**
   * Removes a failure after a clean-up. If a recurring monitor found the failure, its next run is
   * postponed by a full interval. This lets the clean-up's probe check the resource first.
   */
  private static void forgetFailure(
      ExecutorStepBuilder draft, ManagedResource resource, RecordedResult failure) {
    draft.put(resource.withoutFailure(failure));
    Optional.ofNullable(resource.recurring().get(failure.order().operation()))
        .filter(recurrence -> !recurrence.isNews(failure.outcome()))
        .map(RecurringCall::call)
        .filter(call -> !resource.isActive(call.id()))
        .ifPresent(call -> draft.act(new SetTimer(call.id(), call.operation().intervalMillis())));
  }

  private static Step<ExecutorState, ExecutorEffect> ended(ExecutorState state, Ended event) {
    Optional<ManagedResource> found = state.running(event.callId());
    if (found.isEmpty()) {
      return Step.refuse(state, ExecutorRefusal.UNKNOWN_CALL);
    }
    ExecutorStepBuilder draft = new ExecutorStepBuilder(state);
    Call call = found.get().running().orElseThrow();
    RecordedResult entry = entry(call, event);
    if (TransientFailureRetries.allows(state.watches(), found.get(), entry)) {
      TransientFailureRetries.tryAgain(draft, found.get(), entry);
      return draft.step();
    }
    boolean mayRun = found.get().mayRunAsStarted(entry);
    ManagedResource resource =
        mayRun ? found.get() : found.get().with(found.get().claim().after(entry));
    if (resource.unwanted()) {
      boolean killed = call.operation().isMonitor() || call.operation().isRecurring();
      draft.put(
          killed ? resource.idle() : RemoteConnectionSteps.returnChanges(draft, resource.idle()));
    } else if (call.isReprobe()) {
      Reprobes.ended(draft, resource, entry);
    } else if (call.operation().isRecurring()) {
      endedRecurring(draft, resource.idle(), EarlyMonitors.explained(state.watches(), entry));
    } else if (event.outcome().opStatus() == Outcome.CANCELLED) {
      draft.put(resource.idle());
      draft.act(new Tell(entry));
    } else if (mayRun) {
      draft.put(resource.probeAsStarted());
    } else {
      ManagedResource ended = resource.ended(entry);
      boolean foundStopped = call.operation().isProbe() && entry.showsStopped();
      draft.put(foundStopped ? ceaseOutdated(draft, ended, call) : ended);
      draft.act(new Tell(resource.recorded(entry)));
    }
    return draft.step();
  }

  /**
   * After a probe has found the resource stopped, cancels the older monitors that expect it to be
   * active. They would report a new failure.
   */
  private static ManagedResource ceaseOutdated(
      ExecutorStepBuilder draft, ManagedResource resource, Call probe) {
    ManagedResource left = resource;
    for (RecurringCall recurrence : resource.recurring().values()) {
      Call call = recurrence.call();
      if (call.again()
          && call.id() < probe.id()
          && call.order().key().targetRc() != OcfResult.NOT_RUNNING) {
        left = cease(draft, left, call.operation()).with(left.history().without(call.operation()));
      }
    }
    return left;
  }

  private static void endedRecurring(
      ExecutorStepBuilder draft, ManagedResource resource, RecordedResult entry) {
    RecurringCall before = resource.recurring().get(entry.order().operation());
    if (before == null) {
      throw new IllegalStateException("nobody wants the result of call " + entry.callId());
    }
    RecurringCall recurrence = before.after(0);
    ManagedResource next = before.call().failures() == 0 ? resource : resource.recur(recurrence);
    if (EarlyMonitors.answered(draft, entry)) {
      next = next.queue(recurrence.call());
    } else {
      draft.act(new SetTimer(entry.callId(), entry.order().operation().intervalMillis()));
    }
    if (recurrence.isNews(entry.outcome())) {
      RecordedResult news = next.history().dated(entry);
      draft.put(next.recur(recurrence.told(news.outcome())).with(next.history().with(news)));
      draft.act(new Tell(news));
    } else {
      draft.put(next);
    }
  }

  private static RecordedResult entry(Call call, Ended event) {
    long queued = call.again() ? 0 : Math.max(0, event.startedMillis() - call.orderedMillis());
    return new RecordedResult(
        call.id(),
        call.order(),
        event.outcome(),
        new RecordedResult.Times(event.startedMillis(), queued, event.tookMillis()));
  }

  private static Step<ExecutorState, ExecutorEffect> timerFired(ExecutorState state, long callId) {
    for (ManagedResource resource : state.resources().ofCall(callId)) {
      for (RecurringCall recurrence : resource.recurring().values()) {
        if (recurrence.call().id() == callId && !resource.isActive(callId)) {
          ExecutorStepBuilder draft = new ExecutorStepBuilder(state);
          // If this is the first run, delayed by start-delay, give the call the current epoch. The
          // DC may have changed during the delay.
          Call call = recurrence.call();
          draft.put(resource.queue(call.again() ? call : call.under(state.epoch())));
          return draft.step();
        }
      }
    }
    return Step.refuse(state, ExecutorRefusal.UNKNOWN_TIMER);
  }

  private static Step<ExecutorState, ExecutorEffect> restarted(
      ExecutorState state, long atMillis, boolean agentsGoOn) {
    ExecutorStepBuilder draft = new ExecutorStepBuilder(state);
    for (ManagedResource resource : state.resources().values()) {
      ManagedResource resumed =
          agentsGoOn && resource.running().filter(c -> !c.operation().canBeRepeated()).isPresent()
              ? Reprobes.await(draft, resource)
              : Reprobes.reprobed(draft, interrupted(draft, resource, atMillis), atMillis);
      for (RecurringCall recurrence : resumed.recurring().values()) {
        Call call = recurrence.call();
        if (!resumed.isActive(call.id())) {
          draft.act(new SetTimer(call.id(), call.operation().intervalMillis()));
        }
      }
      draft.put(resumed);
    }
    return draft.step();
  }

  private static ManagedResource interrupted(
      ExecutorStepBuilder draft, ManagedResource resource, long atMillis) {
    if (resource.running().isEmpty()) {
      return resource;
    }
    Call call = resource.running().get();
    if (resource.unwanted()) {
      return resource.idle();
    }
    if (call.operation().canBeRepeated()) {
      Call anew = call.operation().isRecurring() ? call : call.withFailures(0);
      ManagedResource queued = resource.idle().queueFirst(anew);
      // Drop the call if its DC was replaced, unless the call has already reported a result.
      boolean obeyed = call.again() || call.epoch().equals(draft.state().epoch());
      return obeyed ? queued : giveUp(draft, queued, ImmutableList.of(anew), Outcome.SUPERSEDED);
    }
    RecordedResult entry =
        new RecordedResult(
            call.id(), call.order(), Outcome.INTERRUPTED, new RecordedResult.Times(atMillis, 0, 0));
    draft.act(new Tell(entry));
    return resource.idle().with(resource.history().with(entry));
  }

  private static ExecutorStepBuilder adopt(ExecutorState state, Epoch epoch) {
    ExecutorStepBuilder draft = new ExecutorStepBuilder(state);
    if (epoch.equals(state.epoch())) {
      return draft;
    }
    draft.adopt(epoch);
    for (ManagedResource resource : state.resources().values()) {
      ImmutableList<Call> superseded =
          resource.waiting().stream()
              .filter(call -> !call.again())
              .collect(ImmutableList.toImmutableList());
      if (!superseded.isEmpty()) {
        draft.put(giveUp(draft, resource, superseded, Outcome.SUPERSEDED));
      }
    }
    return draft;
  }

  static ManagedResource giveUp(
      ExecutorStepBuilder draft,
      ManagedResource resource,
      ImmutableList<Call> superseded,
      Outcome why) {
    ManagedResource left = resource;
    for (Call call : superseded) {
      draft.act(new Tell(call.unrun(why)));
      if (call.operation().isRecurring()) {
        // Remove the old result too. Otherwise the DC would think that the operation still recurs,
        // and would not order it again.
        left = left.cease(call.operation()).with(left.history().without(call.operation()));
      }
    }
    return left.withWaiting(
        left.waiting().stream()
            .filter(call -> !superseded.contains(call))
            .collect(ImmutableList.toImmutableList()));
  }

  static ManagedResource ceaseAll(ExecutorStepBuilder draft, ManagedResource resource) {
    ManagedResource left = resource;
    for (OperationKey operation : resource.recurring().keySet()) {
      left = cease(draft, left, operation);
    }
    return left.with(left.history().withoutRecurring());
  }

  /** Cancels a recurring operation. Its agent only observes, so a running one is killed. */
  private static ManagedResource cease(
      ExecutorStepBuilder draft, ManagedResource resource, OperationKey operation) {
    RecurringCall recurrence = resource.recurring().get(operation);
    if (recurrence == null) {
      return resource;
    }
    long callId = recurrence.call().id();
    if (!recurrence.call().again()) {
      // Report the cancellation, since the DC still waits for the call's first result.
      draft.act(new Tell(recurrence.call().unrun(Outcome.CEASED)));
    }
    ManagedResource left = resource.cease(operation);
    if (resource.running().filter(c -> c.id() == callId).isPresent()) {
      draft.act(new Kill(callId));
      return left.disown();
    }
    draft.act(new CancelTimer(callId));
    return left;
  }
}

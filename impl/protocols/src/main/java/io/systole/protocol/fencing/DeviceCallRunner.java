package io.systole.protocol.fencing;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSortedSet;
import io.systole.kernel.NodeName;
import io.systole.kernel.Step;
import io.systole.protocol.fencing.DeviceCall.CallStatus;
import io.systole.protocol.fencing.FencingEffect.CancelTimer;
import io.systole.protocol.fencing.FencingEffect.DrawDelay;
import io.systole.protocol.fencing.FencingEffect.Multicast;
import io.systole.protocol.fencing.FencingEffect.RunAgent;
import io.systole.protocol.fencing.FencingEffect.StartTimer;
import io.systole.protocol.fencing.FencingMessage.Execute;
import io.systole.protocol.fencing.FencingMessage.Executed;
import io.systole.protocol.fencing.FencingTimer.DelayTimer;
import java.time.Duration;
import java.util.Comparator;
import java.util.Optional;

/** Runs each requested device call once, within the device's limit of concurrent agents. */
final class DeviceCallRunner {

  private DeviceCallRunner() {}

  /** Accepts or refuses a request to use a device. Spec: {@code Fencing!DeliverExecute}. */
  static Step<FencingState, FencingEffect> ordered(
      FencingState state, NodeName sender, Execute order) {
    OperationId operation = order.call().operation();
    if (!operation.originator().equals(sender)) {
      return Step.refuse(state, FencingRefusal.NOT_THE_ORIGINATOR);
    }
    if (!order.executor().equals(state.self())) {
      return Step.refuse(state, FencingRefusal.NOT_FOR_US);
    }
    if (state.history().hasEnded(operation)) {
      return Step.refuse(state, FencingRefusal.UNKNOWN_OPERATION);
    }
    Optional<DeviceCall> known = state.call(order.call());
    if (known.isPresent()) {
      return known.get().status() instanceof CallStatus.Ended ended
          ? Step.to(state, new Multicast(ended.answer()))
          : Step.refuse(state, FencingRefusal.ALREADY_EXECUTING);
    }
    Optional<String> objection = objection(state, order);
    return objection.isPresent()
        ? Step.to(state, new Multicast(refusal(order, objection.get())))
        : accept(order.epoch().map(state::withEpoch).orElse(state), order).step();
  }

  private static Optional<String> objection(FencingState state, Execute order) {
    if (order.epoch().filter(state::isStale).isPresent()) {
      return Optional.of("the coordinator that asked has been replaced");
    }
    if (order.aim().target().equals(state.self()) && !order.aim().action().byTargetItself()) {
      return Optional.of("a node does not fence itself");
    }
    if (state.calls().size() >= FencingState.MAX_CALLS) {
      return Optional.of("the peer has " + FencingState.MAX_CALLS + " orders already");
    }
    Optional<FenceDevice> device = state.configuration().device(order.device());
    if (device.isEmpty()) {
      return Optional.of("the peer does not have the device any more");
    }
    return device.get().actions().containsKey(order.aim().action())
        ? Optional.empty()
        : Optional.of("the device cannot do that");
  }

  private static Executed refusal(Execute order, String reason) {
    return new Executed(order.call(), AgentOutcome.FAILED, reason, ImmutableSortedSet.of());
  }

  static FencerStepBuilder accept(FencingState state, Execute order) {
    FenceDevice device = device(state, order);
    DelayRange delay = device.delay().of(order.aim().target());
    ActionTerms terms = terms(state, device, order);
    boolean delayed = order.aim().action() != FencingAction.ON && !delay.max().isZero();
    CallStatus status = delayed ? new CallStatus.Delayed() : new CallStatus.Queued();
    FencingState accepted =
        state.with(new DeviceCall(order, device, terms, terms.attempts(), status));
    if (!delayed) {
      return dispatch(accepted, device.id());
    }
    return delay.isDrawn()
        ? FencerStepBuilder.to(accepted, new DrawDelay(order.call(), delay))
        : FencerStepBuilder.to(
            accepted, new StartTimer(new DelayTimer(order.call()), delay.base()));
  }

  /** Waits the random delay before an agent runs. Spec: {@code Fencing!DrawDelay}. */
  static Step<FencingState, FencingEffect> delayDrawn(
      FencingState state, CallId call, Duration delay) {
    return state.call(call).filter(c -> c.status() instanceof CallStatus.Delayed).isPresent()
        ? Step.to(state, new StartTimer(new DelayTimer(call), delay))
        : Step.refuse(state, FencingRefusal.UNKNOWN_OPERATION);
  }

  /** Queues an agent's run once its delay has passed. Spec: {@code Fencing!DelayTimeout}. */
  static Step<FencingState, FencingEffect> delayOver(FencingState state, CallId id) {
    Optional<DeviceCall> call =
        state.call(id).filter(c -> c.status() instanceof CallStatus.Delayed);
    return call.isPresent()
        ? dispatch(state.with(call.get().in(new CallStatus.Queued())), call.get().device().id())
            .step()
        : Step.refuse(state, FencingRefusal.STALE_TIMER);
  }

  /** Reports an agent's result, or retries the agent. Spec: {@code Fencing!FinishAgent}. */
  static Step<FencingState, FencingEffect> finished(
      FencingState state, FencingEvent.AgentFinished event) {
    Optional<DeviceCall> running = state.call(event.call()).filter(DeviceCall::isRunning);
    if (running.isEmpty()) {
      return Step.refuse(state, FencingRefusal.UNKNOWN_OPERATION);
    }
    DeviceCall call = running.get();
    if (hasEnded(state, call)) {
      return dispatch(state.withoutCall(call.id()), call.device().id()).step();
    }
    DeviceCall again = call.failed(event.took());
    Duration whole = terms(state, call.device(), call.order()).timeout();
    if (event.outcome() == AgentOutcome.FAILED && again.canTryAgain(whole)) {
      return run(state, again).step();
    }
    Executed answer =
        new Executed(call.id(), event.outcome(), event.reason(), covered(state, call));
    return report(state.with(call.in(new CallStatus.Ended(answer))), answer)
        .then(s -> dispatch(s, call.device().id()))
        .step();
  }

  /**
   * Reports an agent's result to the originator, without a message if that is this node. Spec:
   * {@code FencingNode!Report}.
   */
  private static FencerStepBuilder report(FencingState state, Executed answer) {
    return FencingLevelRunner.answered(state, state.self(), answer)
        .orElseGet(() -> FencerStepBuilder.to(state, new Multicast(answer)));
  }

  /** Forgets the device calls of operations that have ended, unless the agent still runs. */
  static FencerStepBuilder forgetEnded(FencingState state) {
    return FencerStepBuilder.to(state)
        .thenForEach(
            state.calls().values(),
            (s, call) ->
                hasEnded(s, call) && !call.isRunning() ? forget(s, call) : FencerStepBuilder.to(s));
  }

  private static FencerStepBuilder forget(FencingState state, DeviceCall call) {
    FencingState forgotten = state.withoutCall(call.id());
    return call.status() instanceof CallStatus.Delayed
        ? FencerStepBuilder.to(forgotten, new CancelTimer(new DelayTimer(call.id())))
        : FencerStepBuilder.to(forgotten);
  }

  private static boolean hasEnded(FencingState state, DeviceCall call) {
    return state.history().hasEnded(call.id().operation());
  }

  /** The other pending operations that have the same target and action as {@code call}. */
  private static ImmutableSortedSet<OperationId> covered(FencingState state, DeviceCall call) {
    OperationId id = call.id().operation();
    Optional<Aim> aim = state.history().record(id).map(FencingRecord::aim);
    ImmutableList<FencingRecord> same =
        state.history().pending(r -> aim.filter(r.aim()::equals).isPresent() && !r.id().equals(id));
    return same.stream()
        .map(FencingRecord::id)
        .collect(ImmutableSortedSet.toImmutableSortedSet(Comparator.naturalOrder()));
  }

  private static FencerStepBuilder dispatch(FencingState state, String device) {
    ImmutableList<DeviceCall> calls =
        state.calls().values().stream()
            .filter(c -> c.device().id().equals(device))
            .collect(ImmutableList.toImmutableList());
    Optional<DeviceCall> next =
        calls.stream().filter(c -> c.status() instanceof CallStatus.Queued).findFirst();
    if (next.isEmpty()) {
      return FencerStepBuilder.to(state);
    }
    int limit = next.get().device().actionLimit();
    long running = calls.stream().filter(DeviceCall::isRunning).count();
    return limit == 0 || running < limit
        ? run(state, next.get().in(new CallStatus.Running())).then(s -> dispatch(s, device))
        : FencerStepBuilder.to(state);
  }

  private static FencerStepBuilder run(FencingState state, DeviceCall call) {
    Aim aim = call.order().aim();
    return FencerStepBuilder.to(
        state.with(call), new RunAgent(call.id(), call.device(), aim, call.terms()));
  }

  private static FenceDevice device(FencingState state, Execute order) {
    return state.configuration().device(order.device()).orElseThrow();
  }

  private static ActionTerms terms(FencingState state, FenceDevice device, Execute order) {
    return device
        .actions()
        .getOrDefault(order.aim().action(), FenceDevice.DEFAULT_TERMS)
        .within(state.history().record(order.call().operation()).flatMap(FencingRecord::timeout));
  }
}

package io.systole.conformance;

import io.systole.kernel.Trace;
import io.systole.protocol.fencing.AgentOutcome;
import io.systole.protocol.fencing.DeviceCall;
import io.systole.protocol.fencing.FencingAction;
import io.systole.protocol.fencing.FencingEffect;
import io.systole.protocol.fencing.FencingEvent;
import io.systole.protocol.fencing.FencingHistory;
import io.systole.protocol.fencing.FencingMessage;
import io.systole.protocol.fencing.FencingState;
import io.systole.protocol.fencing.Unfencing;

/** The steps of a fencer that {@code spec/fencing} leaves out. */
final class UnspecifiedFencing {

  private UnspecifiedFencing() {}

  static boolean has(Trace.TracedStep step) {
    FencingState state = (FencingState) step.pre();
    if (state.history().records().size() >= FencingHistory.MAX_RECORDS) {
      return true;
    }
    return switch (step.event()) {
      case FencingEvent.FenceRequested asked -> asked.request().isConfirmed();
      case FencingEvent.MessageDelivered(_, FencingMessage.Result result) -> result.byHand();
      case FencingEvent.MessageDelivered(_, FencingMessage.Query query) ->
          query.operation().aim().action() == FencingAction.ON && lacksMetadata(state);
      case FencingEvent.AgentFinished ended ->
          ended.outcome() == AgentOutcome.FAILED && isGivenUpEarly(step, state, ended);
      default -> false;
    };
  }

  private static boolean lacksMetadata(FencingState state) {
    return state.configuration().devices().values().stream()
        .anyMatch(device -> device.unfencing() == Unfencing.UNKNOWN);
  }

  /** The specification has no time, so it tries an agent again even if little of that is left. */
  private static boolean isGivenUpEarly(
      Trace.TracedStep step, FencingState state, FencingEvent.AgentFinished ended) {
    DeviceCall call = state.calls().get(ended.call());
    return call != null
        && call.attemptsLeft() > 1
        && ended.took().isPositive()
        && step.effects().stream().noneMatch(FencingEffect.RunAgent.class::isInstance);
  }
}

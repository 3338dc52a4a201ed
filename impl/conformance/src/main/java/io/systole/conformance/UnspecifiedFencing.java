package io.systole.conformance;

import io.systole.kernel.Trace;
import io.systole.protocol.fencing.FencingAction;
import io.systole.protocol.fencing.FencingEvent;
import io.systole.protocol.fencing.FencingHistory;
import io.systole.protocol.fencing.FencingMessage;
import io.systole.protocol.fencing.FencingState;
import io.systole.protocol.fencing.Unfencing;

/** Recognises the steps of a fencer that {@code spec/fencing} does not cover. */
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
      default -> false;
    };
  }

  private static boolean lacksMetadata(FencingState state) {
    return state.configuration().devices().values().stream()
        .anyMatch(device -> device.unfencing() == Unfencing.UNKNOWN);
  }
}

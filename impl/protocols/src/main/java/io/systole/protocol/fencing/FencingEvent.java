package io.systole.protocol.fencing;

import io.systole.kernel.Epoch;
import io.systole.kernel.NodeName;
import io.systole.kernel.View;
import java.time.Duration;

/** The inputs of a fencer. */
public sealed interface FencingEvent {

  /** The local controller has sent this node's devices. */
  record DevicesConfigured(Epoch epoch, FencingConfiguration configuration)
      implements FencingEvent {}

  /** The engine gave a view of the group {@code fencing}. */
  record ViewChanged(View view) implements FencingEvent {}

  /** A coordinator's epoch became known. */
  record EpochSeen(Epoch epoch) implements FencingEvent {}

  /** A client of this node wants a node fenced. */
  record FenceRequested(FenceRequest request) implements FencingEvent {}

  /** A message arrived in agreed order, maybe one's own. */
  record MessageDelivered(NodeName sender, FencingMessage message) implements FencingEvent {}

  /** A timer ran out that was started and not cancelled. */
  record TimerFired(FencingTimer timer) implements FencingEvent {}

  /**
   * An agent that this fencer had run has ended.
   *
   * @param took how long it ran
   */
  record AgentFinished(CallId call, AgentOutcome outcome, String reason, Duration took)
      implements FencingEvent {

    /** An agent that has ended at once. */
    public AgentFinished(CallId call, AgentOutcome outcome, String reason) {
      this(call, outcome, reason, Duration.ZERO);
    }
  }

  /** An agent has reported whether its device can fence the target of an operation. */
  record DeviceAnswered(OperationId operation, String device, boolean capable)
      implements FencingEvent {}

  /** The delay of a call was drawn. */
  record DelayDrawn(CallId call, Duration delay) implements FencingEvent {}

  /** The clock moved on. It is used to date records, and to decide nothing. */
  record ClockTold(long nowMillis) implements FencingEvent {}
}

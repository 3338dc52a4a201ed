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

  /** The engine reports a new view of the group {@code fencing}. */
  record ViewChanged(View view) implements FencingEvent {}

  /** This node has learned of a DC's epoch. */
  record EpochSeen(Epoch epoch) implements FencingEvent {}

  /** A client of this node wants a node fenced. */
  record FenceRequested(FenceRequest request) implements FencingEvent {}

  /** A message arrived in agreed order, possibly from this node. */
  record MessageDelivered(NodeName sender, FencingMessage message) implements FencingEvent {}

  record TimerFired(FencingTimer timer) implements FencingEvent {}

  /** An agent that this fencer started has ended, after running for {@code took}. */
  record AgentFinished(CallId call, AgentOutcome outcome, String reason, Duration took)
      implements FencingEvent {

    public AgentFinished(CallId call, AgentOutcome outcome, String reason) {
      this(call, outcome, reason, Duration.ZERO);
    }
  }

  /** An agent has reported whether its device can fence the target of an operation. */
  record DeviceAnswered(OperationId operation, String device, boolean capable)
      implements FencingEvent {}

  /** The shell has chosen the random delay to wait before a device's agent runs. */
  record DelayDrawn(CallId call, Duration delay) implements FencingEvent {}

  /** The current time. It only dates records, and no decision depends on it. */
  record ClockTold(long nowMillis) implements FencingEvent {}
}

package io.systole.protocol.fencing;

import io.systole.kernel.NodeName;
import io.systole.kernel.SendingEffect;
import java.time.Duration;

/** The commands of a fencer to its shell. */
public sealed interface FencingEffect {

  /** Send to all members, including this node. */
  record Multicast(FencingMessage message) implements FencingEffect, SendingEffect {}

  /**
   * Run a device's agent once; {@link FencingEvent.AgentFinished} reports the result.
   *
   * @param terms how long the agent may take
   */
  record RunAgent(CallId call, FenceDevice device, Aim aim, ActionTerms terms)
      implements FencingEffect {}

  /**
   * Ask a device's agent whether it can fence {@code target}; the answer is {@link
   * FencingEvent.DeviceAnswered}.
   */
  record AskDevice(OperationId operation, FenceDevice device, NodeName target)
      implements FencingEffect {}

  /** Choose a random delay in the range; {@link FencingEvent.DelayDrawn} reports it. */
  record DrawDelay(CallId call, DelayRange range) implements FencingEffect {}

  record StartTimer(FencingTimer timer, Duration after) implements FencingEffect {}

  record CancelTimer(FencingTimer timer) implements FencingEffect {}

  /** Answer the client that made the request {@code handle}. */
  record ReplyToClient(long handle, FencingRecord record) implements FencingEffect {}

  /** Notify all subscribers that an operation has ended. */
  record NotifySubscribers(FencingRecord record) implements FencingEffect {}
}

package io.systole.protocol.fencing;

import io.systole.kernel.NodeName;
import io.systole.xml.Element;
import java.time.Duration;
import java.util.Optional;

/** The inputs of {@link FenceRequestMachine}. */
public sealed interface FenceRequestEvent {

  /**
   * The state of the rest of the fencer at the time of an event.
   *
   * @param peer another fencer to which a request can be relayed
   */
  record Situation(FencingState fencer, Optional<NodeName> peer) {}

  /** A client or a peer wants a node fenced, after {@code delay}. */
  record Requested(FenceRequest request, Duration delay, Situation situation)
      implements FenceRequestEvent {}

  /** The controller has sent the devices and levels. */
  record LevelsReceived() implements FenceRequestEvent {}

  /** A request may go on: its timer has fired, or the fencer has received its configuration. */
  record WaitEnded(long handle, Situation situation) implements FenceRequestEvent {}

  /** This node has passed a request on to a peer, and the peer has sent the result. */
  record PeerAnswered(long handle, Element answer) implements FenceRequestEvent {}

  /** The peer has refused a relayed request, as an older version does, or is lost. */
  record PeerFailed(long handle, String reason) implements FenceRequestEvent {}
}

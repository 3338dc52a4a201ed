package io.systole.protocol.fencing;

import io.systole.kernel.NodeName;
import io.systole.xml.Element;
import java.time.Duration;

/** The commands of {@link FenceRequestMachine} to its shell. */
public sealed interface FenceRequestEffect {

  /** Start or restart the request's timer; {@code WaitEnded} follows. */
  record StartTimer(long handle, Duration after) implements FenceRequestEffect {}

  record CancelTimer(long handle) implements FenceRequestEffect {}

  /** Deliver {@code WaitEnded} for the request at once, without waiting for its timer. */
  record Resume(long handle) implements FenceRequestEffect {}

  /** Ask a peer to run the fencing, since this node is the target and would lose power. */
  record Relay(FenceRequest request, NodeName peer) implements FenceRequestEffect {}

  /** Give the request to {@link FencingMachine}, which answers the client. */
  record OpenRound(FenceRequest request) implements FenceRequestEffect {}

  /** Fence this node, which is alone, with the devices from {@link SelfFencing#plan}. */
  record FenceSelf(FenceRequest request) implements FenceRequestEffect {}

  /** Send the peer's answer to the client. */
  record PassAnswer(long handle, Element answer) implements FenceRequestEffect {}

  /** Fail the request, because the controller has not sent the fencing levels. */
  record RefuseUnconfigured(long handle) implements FenceRequestEffect {}

  /** Refuse a needless early fencing: the target is being fenced, or has just been fenced. */
  record RefuseRepetition(long handle) implements FenceRequestEffect {}

  /** Log a message for the administrator. */
  record Report(boolean alarming, String text) implements FenceRequestEffect {}
}

package io.systole.protocol.fencing;

import io.systole.kernel.Refusal;

/** Why {@link FenceRequestMachine} or {@link PeerQuestionMachine} did not act on an event. */
public enum FenceRequestRefusal implements Refusal {
  /** The event is for a fencing request, or a question to a peer, that is not waiting. */
  NOT_WAITING,
  /** The request is not waiting for a peer. */
  NOT_RELAYED,
  /** The answer comes from a node that was not asked. */
  NOT_ASKED
}

package io.systole.protocol.fencing;

import io.systole.kernel.Refusal;

/** Why {@link FenceRequestMachine} or {@link PeerQuestionMachine} did not act on an event. */
public enum FenceRequestRefusal implements Refusal {
  /** The event refers to a fencing request or a question that is unknown or has ended. */
  NOT_WAITING,
  /** The event refers to a request that this fencer has not passed to a peer. */
  NOT_RELAYED,
  /** The answer to a request or question comes from a node other than the asked node. */
  NOT_ASKED
}

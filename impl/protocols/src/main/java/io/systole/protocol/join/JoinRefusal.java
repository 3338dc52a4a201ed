package io.systole.protocol.join;

import io.systole.kernel.Refusal;

/** Why the join sequence did not act on an event. */
public enum JoinRefusal implements Refusal {
  /** The message or answer does not belong to the current round. */
  OTHER_ROUND,
  /** The sender is not the current DC, or the epoch is not the sender's. */
  NOT_FROM_DC,
  /** The message is for the DC, and this node is not the DC. */
  NOT_DC,
  /** The message is for other nodes. */
  NOT_ADDRESSED,
  /** This node has already accepted the DC's offer for this round. */
  ALREADY_OFFERED,
  /** The sender has no offer for this round, or its join request was accepted already. */
  NOT_WELCOMED,
  /** The DC has sent this sender no {@code JoinAck}, or the sender has confirmed already. */
  NOT_FINALIZED,
  /** A {@code JoinAck}, or the news that the history is written, came in the wrong phase. */
  NOT_ASKED,
  /** The event does not apply in the round's current stage. */
  OTHER_STAGE,
  /** The event has no new information. */
  NOTHING_NEW
}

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
  /** The offer has already been accepted. */
  ALREADY_OFFERED,
  /** The node has not been offered a place, or its request was accepted already. */
  NOT_WELCOMED,
  /** The node was not acknowledged, or it has confirmed already. */
  NOT_FINALIZED,
  /** This node is not waiting for this acknowledgement or write. */
  NOT_ASKED,
  /** The event does not apply in the round's current stage. */
  OTHER_STAGE,
  /** The event has no new information. */
  NOTHING_NEW
}

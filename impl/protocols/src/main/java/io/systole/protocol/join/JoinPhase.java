package io.systole.protocol.join;

/**
 * A node's phase in the current round, as the DC sees it. A node passes the phases in this order,
 * and falls back to {@link #NONE} when it is lost or refused, or when a new round begins.
 */
public enum JoinPhase {
  /** The node takes no part: it got no offer, was refused, or was too slow. */
  NONE,
  /** The DC has offered the node a place in the round. */
  WELCOMED,
  /** The node's request has arrived, with the summary of its CIB. */
  INTEGRATED,
  /** The node has the CIB that the DC chose, and the DC's acknowledgement is on its way. */
  FINALIZED,
  /** The node has written its whole history of operations into the CIB. */
  CONFIRMED
}

package io.systole.protocol.join;

/** This node's own view of its phase in the current round. */
public enum MemberPhase {
  /** No offer has come. */
  IDLE,
  /** The DC's offer has come. This node waits for its CIB manager to describe the local CIB. */
  OFFERED,
  /** This node has sent its join request to the DC. */
  REQUESTED,
  /** The DC has sent {@code JoinAck}, and this node is writing its history into the CIB. */
  ACKNOWLEDGED,
  /** This node has sent {@code JoinConfirm}, and takes the DC's orders. */
  CONFIRMED,
  /** The DC has refused this node's join request. The node waits for a new offer. */
  REFUSED
}

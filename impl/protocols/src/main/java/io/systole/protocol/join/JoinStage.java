package io.systole.protocol.join;

/** The stage of the DC's join round. */
public enum JoinStage {
  /** The DC waits for the members' join requests. */
  INTEGRATING,
  /** All replicas are adopting the best CIB. */
  SYNCHRONISING,
  /** The DC has sent {@code JoinAck}, and waits for each member's {@code JoinConfirm}. */
  FINALIZING,
  /** All participants have confirmed, so the DC may make decisions. */
  COMPLETE,
  /** The CIBs could not be synchronised; another round follows soon. */
  FAILED
}

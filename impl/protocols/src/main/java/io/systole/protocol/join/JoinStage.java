package io.systole.protocol.join;

/** The stage of the DC's join round. */
public enum JoinStage {
  /** Requests are awaited. */
  INTEGRATING,
  /** All replicas are adopting the best CIB. */
  SYNCHRONISING,
  /** The acknowledgements are sent; confirmations are awaited. */
  FINALIZING,
  /** All participants have confirmed, so the DC may make decisions. */
  COMPLETE,
  /** The CIBs could not be synchronised; another round follows soon. */
  FAILED
}

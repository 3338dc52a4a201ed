package io.systole.protocol.join;

/** The timers of the join sequence. */
public enum JoinTimer {
  /** A member waits for the DC's offer to join. */
  OFFER,
  /** The DC waits for the members' join requests. */
  INTEGRATION,
  /** The DC waits for the members to confirm that they have written their histories. */
  FINALIZATION,
  /** The DC waits before it begins again after a failure. */
  RETRY
}

package io.systole.protocol.election;

/** The phase of the election in the current view. */
public enum ElectionPhase {
  /** This node is in no view, so there is no election. */
  OUTSIDE,
  /** Waiting for nodes that are starting, until a vote arrives or {@code dc-deadtime} ends. */
  HOLDING,
  /** This node has voted, or is about to; votes are missing. */
  VOTING,
  /** All members have voted, so there is a winner. */
  DECIDED
}

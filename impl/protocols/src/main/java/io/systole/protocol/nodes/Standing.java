package io.systole.protocol.nodes;

/** The state of a cluster node after a round. The scheduler decides on its fencing by that. */
public enum Standing {
  /** It takes orders. */
  MEMBER,
  /** Its controller is in the view and did not join. */
  LEFT_BEHIND,
  /** Its controller is missing, and has time left to return. */
  AWAITED,
  /** Its controller did not return in time. */
  WITHOUT_CONTROLLER,
  /** It can't be reached, or has left in order. */
  LOST,
  /** It was fenced since it was last a member. */
  FENCED
}

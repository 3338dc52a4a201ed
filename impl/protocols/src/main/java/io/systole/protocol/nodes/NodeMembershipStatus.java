package io.systole.protocol.nodes;

/**
 * The state of a cluster node after a round. The scheduler decides by this state whether to fence
 * the node.
 */
public enum NodeMembershipStatus {
  /** The node has joined, and takes orders. */
  MEMBER,
  /** The node's controller is in the view, but did not join. */
  LEFT_BEHIND,
  /** The node's controller is missing, and has time left to return. */
  AWAITED,
  /** The node is in the view, but its controller has been missing for too long. */
  WITHOUT_CONTROLLER,
  /** The node can't be reached, or has shut down cleanly. */
  LOST,
  /** The node was fenced since it was last a member. */
  FENCED
}

package io.systole.cluster.group;

import io.systole.kernel.Refusal;

/** Why {@link ProcessGroupMachine} did not act. */
public enum ProcessGroupRefusal implements Refusal {
  /** A process of this node is already in the requested group. */
  ALREADY_JOINED,
  /** No process of this node is in the requested group. */
  NOT_JOINED,
  TOO_MANY_GROUPS,
  /** The message belongs to a view other than this node's current view. */
  OTHER_VIEW,
  /** The message's sender is not in the view. */
  UNKNOWN_SENDER,
  /** The sender has already sent its state for this view. */
  ANNOUNCED_ALREADY,
  /** The message arrived before all nodes of the view had sent their state. */
  TOO_EARLY,
  /** The sending process is not in the group, or has left it. */
  SENDER_NOT_IN_GROUP,
  /** The view is not newer than the previous view. */
  OLD_VIEW,
  /** The view does not contain this node. */
  NOT_OUR_VIEW,
  /** The timer for resending this node's state fired, but the nodes are not exchanging states. */
  NOT_TRANSFERRING,
  /** This machine has already received {@code EngineLost}, and accepts no more events. */
  LOST
}

package io.systole.cluster.ring;

import io.systole.kernel.Refusal;

/** Why {@link RingGroup} did not act. */
public enum RingGroupRefusal implements Refusal {
  /** This process is not in the group yet. */
  OUTSIDE,
  /** The message was sent in another ring. */
  OTHER_RING,
  /** The sender is not in the group. */
  UNKNOWN_SENDER,
  /** The message is meant for another process, or belongs to an earlier request. */
  NOT_FOR_US,
  NOTHING_NEW,
  /** This process has joined, but has not yet received the current view. */
  UNSETTLED,
  /** The request timer has fired, but this process is not waiting for an answer. */
  NOT_ASKING
}

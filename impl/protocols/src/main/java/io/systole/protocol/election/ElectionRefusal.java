package io.systole.protocol.election;

import io.systole.kernel.Refusal;

/** Why an election did not act on an event. */
public enum ElectionRefusal implements Refusal {
  /** This view is the current one already. */
  SAME_VIEW,
  /** The vote was cast in a view other than the current view. */
  OTHER_VIEW,
  /** The vote belongs to an earlier election round. */
  OLD_ROUND,
  /** The voter is not a member of the view. */
  NOT_A_MEMBER,
  /** The member's vote in this election round has already been counted. */
  ALREADY_VOTED,
  /** The epoch is not greater than the greatest known epoch. */
  NOT_NEWER,
  /** The election is not waiting for starting nodes. */
  NOT_HOLDING,
  /** The timer for overdue votes has fired, but this node is not collecting votes. */
  NOT_VOTING,
  /** A new election was called while the current election is still in progress. */
  NOT_DECIDED
}

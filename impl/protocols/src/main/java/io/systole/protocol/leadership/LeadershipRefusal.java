package io.systole.protocol.leadership;

import io.systole.kernel.Refusal;

/** Why {@link Leadership} did not act on an event. */
public enum LeadershipRefusal implements Refusal {
  SAME_NODES,
  /** The node that was confirmed off is a member, or does not belong to the cluster. */
  NOT_ABSENT,
  /** The time limit for copying the CIB has passed, but the round is not waiting for the copy. */
  TIMER_OVER,
  /** The round has begun no term, so the configuration can't be changed. */
  NO_TERM,
  /** Only one node may leave per round, and another node already has the permission. */
  NOT_ITS_TURN
}

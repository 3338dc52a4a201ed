package io.systole.protocol.leadership;

import io.systole.kernel.Refusal;

/** Why {@link Leadership} did not act on an event. */
public enum LeadershipRefusal implements Refusal {
  SAME_NODES,
  /** The node that was confirmed off is a member, or does not belong to the cluster. */
  NOT_ABSENT,
  /** The timer has fired after the round had stopped waiting for the replicas. */
  TIMER_OVER,
  /** The round has begun no term, so the configuration can't be changed. */
  NO_TERM,
  /** Another node leaves first. */
  NOT_ITS_TURN
}

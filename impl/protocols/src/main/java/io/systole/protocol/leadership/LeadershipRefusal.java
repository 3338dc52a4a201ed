package io.systole.protocol.leadership;

import io.systole.kernel.Refusal;

/** Why {@link Leadership} did not act on an event. */
public enum LeadershipRefusal implements Refusal {
  SAME_NODES,
  /** An administrator has declared a node to be off, but the node is a member or unknown. */
  NOT_ABSENT,
  /** The timer for copying the CIB to the replicas has fired, but no copy is under way. */
  TIMER_OVER,
  /** The round has begun no term, so the configuration can't be changed. */
  NO_TERM,
  /** Only one node may leave per round, and another node already has the permission. */
  NOT_ITS_TURN
}

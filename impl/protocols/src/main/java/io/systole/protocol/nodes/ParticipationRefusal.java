package io.systole.protocol.nodes;

import io.systole.kernel.Refusal;

/** Why {@link Participation} did not act on an event. */
public enum ParticipationRefusal implements Refusal {
  /** The daemon has answered before its timer's event arrived. */
  TIMER_OVER,
  /** The executor is not connected. It sends its history when it connects. */
  NO_EXECUTOR,
  LEAVING,
  /** The fencing was requested before this run of the node had quorum or a resource. */
  STALE_FENCING
}

package io.systole.protocol.nodes;

import io.systole.kernel.Refusal;

/** Why {@link Participation} did not act on an event. */
public enum ParticipationRefusal implements Refusal {
  /** The daemon has answered before its timer's event arrived. */
  TIMER_OVER,
  /** The executor is not connected. It sends its history when it connects. */
  NO_EXECUTOR,
  LEAVING,
  /** The fencing was for another boot, or predates this controller's first quorum or resource. */
  STALE_FENCING
}

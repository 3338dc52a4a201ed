package io.systole.protocol.nodes;

import io.systole.kernel.Refusal;

/** Why {@link Participation} did not act on an event. */
public enum ParticipationRefusal implements Refusal {
  /** The timer for a daemon's answer has expired, but the daemon has already answered. */
  TIMER_OVER,
  /** The executor is not connected. It sends its history when it connects. */
  NO_EXECUTOR,
  LEAVING,
  /**
   * The report that this node was fenced is too old to matter. The fencing was meant for another
   * boot, or was requested before this controller could run resources.
   */
  STALE_FENCING
}

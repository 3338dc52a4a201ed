package io.systole.daemons.supervisor;

import io.systole.kernel.Refusal;

/** Why a supervisor did not act on an event. */
public enum SupervisorRefusal implements Refusal {
  /** The node has ended. */
  ENDED,
  UNKNOWN_ROLE,
  /** The event has the id of a process that is not the role's current one. */
  OTHER_PROCESS,
  /** The event has no meaning in the present phase of the role or the node. */
  OUT_OF_PHASE
}

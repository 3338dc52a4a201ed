package io.systole.protocol.planning;

import io.systole.kernel.Refusal;

/** Why {@link Planner} did not act on an event. */
public enum PlannerRefusal implements Refusal {
  /** Only the DC of a complete round handles the event. */
  NOT_DC,
  /** The members' states are not in the CIB yet, or were already reported as written. */
  OTHER_STAGE,
  /** The scheduler's answer belongs to an outdated request. */
  NOT_ASKED,
  /** A plan runs or is being made, an attribute is awaited, or there is no reason to plan. */
  NOT_WANTED,
  /** The DC would plan with an outdated CIB or a closed ledger, or the scheduler is away. */
  NOT_READY,
  /** The plan has been dropped. */
  NOT_RUNNING
}

package io.systole.protocol.planning;

import io.systole.kernel.Refusal;

/** Why {@link Planner} did not act on an event. */
public enum PlannerRefusal implements Refusal {
  /** Only the DC of a complete round handles the event. */
  NOT_DC,
  /** The event comes too early or too late, relative to the writing of the members' states. */
  OTHER_STAGE,
  /** The scheduler's answer belongs to an outdated request. */
  NOT_ASKED,
  /** A plan runs or is being made, an attribute is missing, or there is no reason to plan. */
  NOT_WANTED,
  /** The scheduler's input is known to be outdated, or the scheduler could not plan. */
  NOT_READY,
  /** The plan has been dropped. */
  NOT_RUNNING
}

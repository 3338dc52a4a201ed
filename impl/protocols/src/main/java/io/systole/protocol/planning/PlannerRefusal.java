package io.systole.protocol.planning;

import io.systole.kernel.Refusal;

/** Why {@link Planner} did not act on an event. */
public enum PlannerRefusal implements Refusal {
  /** This node is not the DC, or its round is not complete. */
  NOT_DC,
  /** The event came before the members' states were written, or it came twice. */
  OTHER_STAGE,
  /** The scheduler's answer belongs to an outdated request. */
  NOT_ASKED,
  /** A plan runs or is being made, an attribute is awaited, or there is no reason to plan. */
  NOT_WANTED,
  /** The DC would plan with an outdated CIB or a closed ledger, or the scheduler is away. */
  NOT_READY,
  /** The event is about a plan that has ended or was dropped. */
  NOT_RUNNING
}

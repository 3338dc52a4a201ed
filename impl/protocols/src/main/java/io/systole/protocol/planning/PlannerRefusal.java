package io.systole.protocol.planning;

import io.systole.kernel.Refusal;

/** Why {@link Planner} did not act on an event. */
public enum PlannerRefusal implements Refusal {
  /** This is for the DC of a complete round. */
  NOT_DC,
  /** The CIB does not have the members' states yet, or had them before. */
  OTHER_STAGE,
  /** The answer is to a question that does not matter any more. */
  NOT_ASKED,
  /** A plan runs or is being made, an attribute is missing, or there is no reason to plan. */
  NOT_WANTED,
  /** The scheduler would plan on a picture that is known to be old, or could not plan. */
  NOT_READY,
  /** The plan has been dropped. */
  NOT_RUNNING
}

package io.systole.protocol.planning;

import io.systole.kernel.Refusal;

/** Why {@link Planner} did not act on an event. */
public enum PlannerRefusal implements Refusal {
  /** This node is not the DC, or its round is not complete. */
  NOT_DC,
  /** The event does not fit the planner's stage, such as a second {@code StatesWritten}. */
  OTHER_STAGE,
  /** The scheduler's answer belongs to an outdated request. */
  NOT_ASKED,
  /** No plan is needed, one is under way, or the CIB lacks an attribute that the DC has set. */
  NOT_WANTED,
  /** The CIB is outdated, the ledger is closed, or the scheduler or a controller is missing. */
  NOT_READY,
  /** The event is about a plan that has ended or was dropped. */
  NOT_RUNNING
}

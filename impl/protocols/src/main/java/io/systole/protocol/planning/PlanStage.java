package io.systole.protocol.planning;

/** How far the DC is from a new CIB to nothing left to do. */
public enum PlanStage {
  /** This node is not the DC. */
  OFF,
  /** The members' states are on their way into the CIB. */
  SETTLING,
  /** No plan runs. */
  IDLE,
  /** The scheduler is planning. */
  ASKED,
  /** A transition is under way. */
  RUNNING
}

package io.systole.protocol.planning;

/** The stage of the DC's planning. */
public enum PlanStage {
  /** This node is not the DC. */
  OFF,
  /** The members' states are being written into the CIB. */
  SETTLING,
  IDLE,
  ASKED,
  RUNNING
}

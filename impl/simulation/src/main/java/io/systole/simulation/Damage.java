package io.systole.simulation;

/** The mistakes that the hostile planner puts into a plan. */
enum Damage {
  DROPPED_STOP,
  DROPPED_DEMOTION,
  DROPPED_PROBE,
  DROPPED_FENCING,
  /** A fencing becomes a pseudo action, as if its target were a guest whose machine has stopped. */
  PSEUDO_FENCING,
  /** Actions lose their inputs, or their wait for an operation under way. */
  DROPPED_WAIT,
  ADDED_START,
  ADDED_PROMOTION,
  ADDED_MIGRATION,
  /** A stop may reach a node that holds nothing, or end the machine of a guest. */
  ADDED_STOP,
  /** Nothing is left of the plan. All its actions are drawn. */
  RANDOM_PLAN
}

package io.systole.simulation;

/** The optional parts of a story. */
enum Detail {
  /** The start of the cluster, and the making of its history. */
  PREPARATION,
  /** The logs of the daemons. */
  LOGS,
  /** Their logs, and each event that their machines take. */
  STEPS,
  /** The CIB at the end. */
  CIB
}

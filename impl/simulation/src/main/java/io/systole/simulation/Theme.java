package io.systole.simulation;

/** The kind of a schedule. */
public enum Theme {
  /** Faults come and go in a cluster of plain resources. */
  STORM,
  /** The same with a promotable clone, notifications, a migration and unfencing. */
  RICH_STORM,
  /** A rich storm in which one fault stays. The other nodes have to recover: promise 7. */
  SICK_NODE,
  /** An administrator works on the rich cluster, and nothing fails: promise 8. */
  ROUTINE;

  boolean isRich() {
    return this != STORM;
  }
}

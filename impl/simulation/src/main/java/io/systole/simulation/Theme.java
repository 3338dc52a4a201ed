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
  ROUTINE,
  /** A storm without fence devices: each node has a watchdog. With an odd seed one fault stays. */
  WATCHDOGS,
  /** A storm in which resources run on two remote nodes. With an odd seed one fault stays. */
  REMOTE_NODES,
  /** A storm with recovery on evidence and a slow engine. With an odd seed devices report "off". */
  EVIDENCE,
  /** Long outages on Corosync, with agents that write. Only {@link Outages} plays it. */
  SURVIVORS;

  boolean isRich() {
    return this == RICH_STORM || this == SICK_NODE || this == ROUTINE;
  }

  /**
   * A plain storm has no supervisor, which would end a node whose daemons keep dying. Outages have
   * none either, since it would kill a hanging controller.
   */
  boolean isSupervised() {
    return this != STORM && this != SURVIVORS;
  }
}

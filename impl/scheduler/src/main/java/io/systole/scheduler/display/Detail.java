package io.systole.scheduler.display;

/** The optional details of a display. */
public enum Detail {
  /** Resources that are not active, too. */
  INACTIVE,
  /** Resources below the node that they are on. */
  BY_NODE,
  /** How many resources of each agent there are, and not each of them. */
  BRIEF,
  /** Ids of nodes, each instance of clones, and all parts of bundles. */
  FULL,
  /** Times and results of operations. */
  TIMING,
  /** The resource's description from the configuration. */
  DESCRIPTION,
  /** Pending operations. */
  PENDING
}

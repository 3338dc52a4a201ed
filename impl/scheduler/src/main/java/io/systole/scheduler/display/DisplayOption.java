package io.systole.scheduler.display;

/** The optional details of a display. */
public enum DisplayOption {
  /** Shows inactive resources too. */
  INACTIVE,
  /** Lists resources under the node that runs them. */
  BY_NODE,
  /** Shows the number of resources per agent instead of each resource. */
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

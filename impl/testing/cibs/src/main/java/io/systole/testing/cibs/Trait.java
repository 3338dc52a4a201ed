package io.systole.testing.cibs;

/**
 * A feature that a {@link CibGenerator} can draw. Each comment begins with the unit for which the
 * trait is drawn.
 */
public enum Trait {
  /** Per CIB: the schema and the feature set of Pacemaker 2.0 and older. */
  OLD_VERSION,
  /** Per CIB: fencing is enabled, and has a device. */
  FENCING,
  /** Per CIB: a default stickiness above every finite score that is drawn. */
  HIGH_STICKINESS,
  /** Per CIB: failures expire after one hour. */
  FAILURE_TIMEOUT,
  /** Per CIB: a ban that holds only in the month of {@link CibGenerator#NOW}. */
  DATE_RULE,
  /** Per CIB: each primitive has a promotion score on each node. */
  PROMOTION_SCORES,
  /** Per CIB: each primitive has a password and a port. */
  PASSWORDS,

  /** Per node: it is lost. */
  LOST_NODES,
  /** Per node: it is in standby. */
  STANDBY,
  /** Per node: it is being shut down. */
  SHUTDOWN,

  /** Per resource: it is a clone. */
  CLONES,
  /** Per resource that is no clone: it is a group of one to three primitives. */
  GROUPS,
  /** Per clone: it contains a group. */
  CLONED_GROUPS,
  /** Per clone: {@code promotable}. */
  PROMOTABLE,
  /** Per clone: {@code interleave}. */
  INTERLEAVE,
  /** Per clone: {@code ordered}. */
  ORDERED_CLONES,
  /** Per clone: {@code notify}. */
  NOTIFY,
  /** Per clone: {@code clone-max}. */
  CLONE_MAX,

  /** Per primitive: it has a monitor. */
  MONITORS,
  /** Per primitive: it uses a template. */
  TEMPLATES,
  /** Per primitive: its target role is Stopped. */
  STOPPED,
  /** Per primitive: it is not managed. */
  UNMANAGED,
  /** Per primitive: {@code allow-migrate}. */
  MIGRATION,
  /** Per primitive: a stickiness below 200. */
  STICKINESS,
  /** Per primitive: {@code priority}. */
  PRIORITIES,
  /** Per primitive: it is blocked when it is active twice. */
  MULTIPLE_ACTIVE,

  /** Three times per resource, once for the defaults and once per node: a further set. */
  ATTRIBUTE_SETS,
  /** Per further set: it has a score. */
  SET_SCORES,
  /** Per further set: it has a rule. */
  SET_RULES,
  /** Per further set and list of operations: it refers to an earlier one. */
  REFERENCES,

  /** Twice per resource: a location with any score. */
  LOCATIONS,
  /** Per resource: the constraint that a move leaves behind. */
  MOVES,
  /** Per resource: it needs a ticket. */
  TICKETS,
  /** Twice per resource: an order after an earlier resource. */
  ORDERS,
  /** Per order: it is optional. */
  OPTIONAL_ORDERS,
  /** Per order that is not optional: it serializes. */
  SERIALIZED_ORDERS,
  /** Per order: it is not symmetrical. */
  ONE_WAY_ORDERS,
  /** Twice per resource: a mandatory colocation with an earlier resource. */
  COLOCATIONS,
  /** Twice per resource: a colocation with a finite score. */
  OPTIONAL_COLOCATIONS,
  /** Twice per resource: a mandatory anti-colocation. */
  ANTI_COLOCATIONS,
  /**
   * Per colocation: its primary is any resource, also the dependent itself. With this trait, a CIB
   * has either orders or mandatory anti-colocations, because they could contradict each other.
   */
  COLOCATION_CYCLES,

  /** Per node and primitive: a history. So a primitive may be active on several nodes. */
  HISTORIES,
  /** Per history: it has only the last result, which may be a promotion. */
  LAST_RESULTS,
  /** Per history: it ends with a failure. */
  FAILURES,
  /** Per failure: it has a fail count, an entry as the last failure, and an exit reason. */
  FAIL_COUNTS,
  /** Per history without a failure: a start or stop is pending. */
  PENDING_OPERATIONS,
  /** Per password in the configuration or in a history: it is the old one. */
  CHANGED_PASSWORDS,
  /** Per history with a password: a reload can change one of the two parameters. */
  RELOADS
}

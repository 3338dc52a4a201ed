package io.systole.simulation.calls;

/**
 * An act or a state of the simulated world.
 *
 * @param subject a node or a resource, or empty for the whole cluster
 */
public record Incident(Kind kind, String subject, Span span) {

  /** The kinds of incidents. */
  public enum Kind {
    /** A node has no power. */
    DOWN,
    /** A node has crashed, and has neither been fenced nor booted since. */
    UNFENCED,
    /** A node was asked to leave, and has not been started again. */
    AWAY,
    /** The executor of a node is killed. */
    EXECUTOR_RESTART,
    /** Another daemon of a node is killed. */
    DAEMON_RESTART,
    /** At most half of the cluster nodes have power. */
    NO_QUORUM,
    /** Messages, disks or processes are held up, so no time limit applies. */
    TURMOIL,
    /** An executor may be unable to write its journal. A start then fails without a call. */
    DISK_FULL,
    /** A resource breaks. */
    FAILURE,
    /** A resource, or its promoted role, works on no node. */
    OUTAGE,
    /** The history of a resource is being erased. */
    CLEANUP,
    /** The administrator removes the hold on this node. */
    RELEASE,
    /** A change that concerns a resource, or all of them, is sent and not yet acknowledged. */
    EDIT,
    /** The deletion of a resource was acknowledged. */
    DELETED,
    /** A parameter is changed that needs a restart. Its new value is the moment of the change. */
    PARAMETER,
    /** The same for the parameter that an agent may be able to reload. */
    RELOADABLE,
    /** The cluster or a node is certain to be in maintenance, or a resource to be unmanaged. */
    MAINTENANCE,
    /** A node is certain to be in standby. */
    STANDBY,
    /** A resource is certain to be disabled. */
    DISABLED,
    /** The ticket's revocation was acknowledged, and nobody has asked to grant it. */
    REVOKED
  }

  public Incident ended(long moment) {
    return new Incident(kind, subject, new Span(span.from(), moment));
  }
}

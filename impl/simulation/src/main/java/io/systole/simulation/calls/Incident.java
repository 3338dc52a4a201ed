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
    /** At most half of the cluster nodes take part. */
    NO_QUORUM,
    /** Messages, disks or processes are held up, so no time limit applies. */
    TURMOIL,
    /** A resource breaks. */
    FAILURE,
    /** A resource, or its promoted role, works on no node. */
    OUTAGE,
    /** The history of a resource is being erased. */
    CLEANUP,
    /** A change that concerns a resource, or all of them, is sent and not yet acknowledged. */
    EDIT,
    /** The deletion of a resource was acknowledged. */
    DELETED,
    /** Maintenance mode was acknowledged, and nobody has asked to end it. */
    MAINTENANCE,
    /** The ticket's revocation was acknowledged, and nobody has asked to grant it. */
    REVOKED
  }

  public Incident ended(long moment) {
    return new Incident(kind, subject, new Span(span.from(), moment));
  }
}

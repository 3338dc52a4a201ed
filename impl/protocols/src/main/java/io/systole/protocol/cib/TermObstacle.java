package io.systole.protocol.cib;

/** Why a round begins no term, in words for an administrator. */
public record TermObstacle(String reason, String remedy, Awaits awaits) {

  /** The event that ends an obstacle. It decides whether a change waits or is refused. */
  public enum Awaits {
    /** The cluster's own fencing of a node. All changes wait. */
    FENCING,
    /** Returning nodes or an administrator's consent. Agents of running resources wait. */
    CONSENT,
    /** No event is expected, so no change waits. */
    NOTHING
  }
}

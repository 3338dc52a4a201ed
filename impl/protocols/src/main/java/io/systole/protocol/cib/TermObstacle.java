package io.systole.protocol.cib;

/** Why a round begins no term, in words for an administrator. */
public record TermObstacle(String reason, String remedy, Awaits awaits) {

  /** The event that ends an obstacle. It decides whether a change waits or is refused. */
  public enum Awaits {
    /** The cluster is about to fence a node. All changes of the configuration wait for that. */
    FENCING,
    /** Nodes must return, or an administrator must consent. Only changes by agents wait. */
    CONSENT,
    /** No event is expected, so no change waits. */
    NOTHING
  }
}

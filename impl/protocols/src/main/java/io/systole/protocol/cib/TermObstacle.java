package io.systole.protocol.cib;

/** Why a round begins no term, in words for an administrator. */
public record TermObstacle(String reason, String remedy, Awaits awaits) {

  /** The event after which a term can begin. Until then, changes either wait or are refused. */
  public enum Awaits {
    /** The cluster is about to fence a node. All changes of the configuration wait for that. */
    FENCING,
    /**
     * Nodes must return, or an administrator must consent. Changes that agents request wait
     * meanwhile; all other changes of the configuration are refused.
     */
    CONSENT,
    /** No event is expected, so no change waits. */
    NOTHING
  }
}

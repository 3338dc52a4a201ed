package io.systole.protocol.cib;

/** Why a round begins no term, in words for an administrator. */
public record TermObstacle(String reason, String remedy, Awaits awaits) {

  /** The condition for a term to begin. It decides whether changes wait or are refused. */
  public enum Awaits {
    /** The cluster is about to fence a node. All changes of the configuration wait for that. */
    FENCING,
    /**
     * Lost nodes must return, or an administrator must allow going on without them. Until then,
     * configuration changes by agents wait, and all others are refused.
     */
    CONSENT,
    /** There is nothing to wait for, so changes of the configuration are refused at once. */
    NOTHING
  }
}

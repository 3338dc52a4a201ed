package io.systole.protocol.cib;

/** Why a round begins no term, in words for an administrator. */
public record ReasonForNoTerm(String reason, String remedy, Awaits awaits) {

  /** The condition for a new term. Configuration changes wait or are refused accordingly. */
  public enum Awaits {
    /** No term can begin until a node is fenced. All configuration changes wait until then. */
    FENCING,
    /**
     * Lost nodes must return, or an administrator must allow the cluster to go on without them.
     * Until then, an agent's configuration change waits, and any other configuration change is
     * refused.
     */
    CONSENT,
    /** No event is expected to allow a term, so configuration changes are refused at once. */
    NOTHING
  }
}

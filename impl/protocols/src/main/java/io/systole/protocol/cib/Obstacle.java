package io.systole.protocol.cib;

/** Why a round begins no term, in words for an administrator. */
public record Obstacle(String reason, String remedy, Awaits awaits) {

  /** The event that ends an obstacle. It decides whether a change waits or is refused. */
  public enum Awaits {
    /** A fencing that the cluster requests by itself. All changes wait. */
    FENCING,
    /** Other nodes or an administrator. Resources run meanwhile, so their agents wait. */
    CONSENT,
    /** No change waits. */
    NOTHING
  }
}

package io.systole.scheduler.health;

/** How a resource compares with its configuration, the most urgent first. */
public enum HealthState {
  /** An instance is active on several nodes, or more are active or promoted than allowed. */
  TOO_MANY,
  /** It should work and does not. */
  DOWN,
  /** It does not work, and this site lacks its ticket. */
  NO_TICKET,
  /** It works with fewer instances than wanted. */
  TOO_FEW,
  /** It is active or promoted although an administrator has asked otherwise. */
  UNWANTED,
  HEALTHY,
  /** It is stopped, as an administrator has asked. */
  STOPPED,
  /** Access lists hide its state. */
  UNKNOWN;

  /** Whether the state is known to differ from the wanted one. */
  public boolean deviates() {
    return compareTo(HEALTHY) < 0;
  }
}

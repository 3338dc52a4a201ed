package io.systole.scheduler.health;

/** How a resource compares with its configuration, the most urgent first. */
public enum HealthState {
  /** An instance is active on several nodes, or more are active or promoted than allowed. */
  TOO_MANY,
  /** The resource should work and does not. */
  DOWN,
  /** The resource does not work, and this site lacks its ticket. */
  NO_TICKET,
  /** The resource works with fewer instances than wanted. */
  TOO_FEW,
  /** The resource is active or promoted although an administrator has asked otherwise. */
  UNWANTED,
  HEALTHY,
  /** The resource is stopped, as an administrator has asked. */
  STOPPED,
  /** Access lists hide the resource's state. */
  UNKNOWN;

  /** Whether the state is known to differ from the wanted one. */
  public boolean deviates() {
    return compareTo(HEALTHY) < 0;
  }
}

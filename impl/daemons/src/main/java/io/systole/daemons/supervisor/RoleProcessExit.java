package io.systole.daemons.supervisor;

/**
 * How a role's process ended.
 *
 * @param how a description for the log
 * @param misconfigured whether the role reported that it can't work as it is configured, so that a
 *     restart would fail too
 */
public record RoleProcessExit(String how, boolean misconfigured) {

  /** An exit that is not caused by the configuration, so a restart may succeed. */
  public static RoleProcessExit of(String how) {
    return new RoleProcessExit(how, false);
  }
}

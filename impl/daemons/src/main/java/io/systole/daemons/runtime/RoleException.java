package io.systole.daemons.runtime;

import org.jspecify.annotations.Nullable;

/** Thrown when a role can't work. The message names what has failed, why, and the remedy. */
public final class RoleException extends Exception {

  private static final long serialVersionUID = 1L;

  private final boolean misconfigured;

  public RoleException(String message) {
    super(message);
    this.misconfigured = false;
  }

  public RoleException(String message, Throwable cause) {
    this(message, cause, false);
  }

  private RoleException(String message, @Nullable Throwable cause, boolean misconfigured) {
    super(message, cause);
    this.misconfigured = misconfigured;
  }

  /** Creates an exception for an error in the configuration, which no retry can fix. */
  public static RoleException misconfigured(String message) {
    return new RoleException(message, null, true);
  }

  /** A failure that no retry can fix: the configuration has to be corrected first. */
  public static RoleException misconfigured(String message, Throwable cause) {
    return new RoleException(message, cause, true);
  }

  /** Whether the role can't work before the configuration is corrected. */
  public boolean isMisconfigured() {
    return misconfigured;
  }

  /** A copy for another thread to throw, with this exception as its cause. */
  public RoleException again() {
    return new RoleException(String.valueOf(getMessage()), this, misconfigured);
  }
}

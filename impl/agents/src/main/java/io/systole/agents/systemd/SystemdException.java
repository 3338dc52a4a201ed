package io.systole.agents.systemd;

/** A request to systemd has failed: systemd was unreachable, or has refused. */
public final class SystemdException extends Exception {

  private static final long serialVersionUID = 1L;

  private final boolean away;

  SystemdException(String message) {
    super(message);
    this.away = false;
  }

  SystemdException(String message, Throwable cause, boolean away) {
    super(message, cause);
    this.away = away;
  }

  /** Whether systemd was unreachable. That happens briefly when systemd or D-Bus restarts. */
  public boolean isAway() {
    return away;
  }
}

package io.systole.daemons.runtime;

/** The exit codes of a daemon. Most of the numbers are those of {@code sysexits.h}. */
public enum DaemonExitCode {
  OK(0),
  /** The command line is wrong. */
  USAGE(64),
  /** Something that the role needs is unavailable. */
  UNAVAILABLE(69),
  /** A broken invariant or an unexpected error. The output of the process cannot be trusted. */
  INTERNAL(70),
  /** The program was replaced while it ran: start it again. */
  NEW_BUILD(75),
  /** The configuration can't be used. */
  CONFIGURATION(78),
  /**
   * The cluster considers this node fenced, although it still runs. An administrator has to check
   * the node before it is started again. Pacemaker uses the same exit code.
   */
  FENCED(100);

  private final int status;

  DaemonExitCode(int status) {
    this.status = status;
  }

  public int status() {
    return status;
  }
}

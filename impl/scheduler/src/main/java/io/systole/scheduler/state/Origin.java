package io.systole.scheduler.state;

/** The source of a CIB, which decides how far its parameters can be trusted. */
public enum Origin {
  /** From the cluster itself. */
  LIVE,
  /**
   * From a file, in which passwords may have been masked. A change of a password cannot be
   * detected, so only the other parameters are compared with the history.
   */
  SAVED
}

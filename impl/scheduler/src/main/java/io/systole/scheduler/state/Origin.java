package io.systole.scheduler.state;

/** The source of a CIB: a running cluster, or a file whose passwords may be masked. */
public enum Origin {
  /** The CIB comes from the running cluster. */
  LIVE,
  /**
   * The CIB comes from a file, in which passwords may have been masked. The check for changed
   * parameters therefore ignores passwords.
   */
  SAVED
}

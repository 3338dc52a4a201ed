package io.systole.protocol.operations;

/** How the operation of a ledger entry has ended. */
public enum Ending {
  /** The result is the expected one. */
  SUCCEEDED,
  /** The result is another one. */
  FAILED,
  /** The executor does not run it, and will not begin it any more. */
  NEVER_BEGUN,
  /** The executor is gone, and with it the result. */
  UNKNOWN
}

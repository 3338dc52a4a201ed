package io.systole.protocol.operations;

/** How the operation of a ledger entry has ended. */
public enum LedgerEntryOutcome {
  SUCCEEDED,
  FAILED,
  /** The executor has not begun the operation, and never will. */
  NEVER_BEGUN,
  /** The executor is gone, so the result is lost. */
  UNKNOWN
}

package io.systole.protocol.operations;

import io.systole.kernel.Refusal;

/** Why the ledger refuses an event. */
public enum LedgerRefusal implements Refusal {
  /** This node has not opened the ledger as the DC. */
  CLOSED,
  ALREADY_OPEN,
  NOT_WRITING,
  /** No order with this key was sent, or the order has ended. */
  NOT_UNDER_WAY,
  /** The entry to remove does not exist, or its operation has not ended. */
  NOT_ENDED,
  /** No order can be admitted: nothing has changed, or a write of the ledger is under way. */
  NOTHING_NEW
}

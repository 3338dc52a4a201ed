package io.systole.protocol.operations;

import io.systole.kernel.Refusal;

/** Why the ledger does not take an event. */
public enum LedgerRefusal implements Refusal {
  /** No DC has opened it here. */
  CLOSED,
  /** It is open already. */
  ALREADY_OPEN,
  /** No write is under way. */
  NOT_WRITING,
  /** No order with this key was sent, or it has ended. */
  NOT_UNDER_WAY,
  /** No entry with this key has ended. */
  NOT_ENDED,
  /** Nothing has changed since the last dispatch. */
  NOTHING_NEW
}

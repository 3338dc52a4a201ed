package io.systole.protocol.operations;

import io.systole.cib.history.LedgerEntry;

/**
 * An operation that the current plan wants now.
 *
 * @param intent the ledger entry that the operation gets when it is admitted
 * @param urgent whether the operation may exceed the configured limits
 * @param priority the rank for admission; the greatest is admitted first
 */
public record OrderRequest(LedgerEntry intent, boolean urgent, int priority) {}

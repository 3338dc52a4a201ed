package io.systole.protocol.operations;

import io.systole.cib.history.LedgerEntry;

/**
 * An operation that the present plan wants now.
 *
 * @param intent its entry, once it is admitted
 * @param urgent whether it waits for no free place
 * @param priority greater is admitted first
 */
public record OrderRequest(LedgerEntry intent, boolean urgent, int priority) {}

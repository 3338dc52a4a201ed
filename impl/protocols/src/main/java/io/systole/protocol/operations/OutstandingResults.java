package io.systole.protocol.operations;

/**
 * Counts this node's unfinished orders at the moment when one result arrives. If more results are
 * due soon, the node writes them to the CIB together.
 *
 * @param coming the number of unfinished orders of the same kind, except those shown as pending
 * @param busy whether any order at all is unfinished
 */
public record OutstandingResults(Order.Kind kind, int coming, boolean busy) {}

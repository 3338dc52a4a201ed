package io.systole.protocol.operations;

/**
 * The orders still running when a result arrives. Their results may share one CIB change.
 *
 * @param coming how many orders of the same kind have not ended and are not shown as pending
 * @param busy whether any order has not ended
 */
public record OutstandingResults(Order.Kind kind, int coming, boolean busy) {}

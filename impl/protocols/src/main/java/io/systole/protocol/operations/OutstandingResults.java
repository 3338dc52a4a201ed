package io.systole.protocol.operations;

/**
 * Counts the orders that still run when a result arrives, to decide whether to batch that result.
 *
 * @param coming how many orders of the same kind have not ended and are not shown as pending
 * @param busy whether any order has not ended
 */
public record OutstandingResults(Order.Kind kind, int coming, boolean busy) {}

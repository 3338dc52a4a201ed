package io.systole.protocol.operations;

/**
 * The results that a node still expects. If more are coming, the node may delay a result, and write
 * several results to the CIB together.
 *
 * @param coming how many orders of this kind still run, apart from those known to be slow
 * @param busy whether any order has not ended
 */
public record OutstandingResults(Order.Kind kind, int coming, boolean busy) {}

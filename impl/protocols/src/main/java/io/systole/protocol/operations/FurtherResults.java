package io.systole.protocol.operations;

/**
 * Whether more results are likely to follow a result soon, so that one CIB change can carry all.
 *
 * @param coming how many quick orders of the same kind have not ended
 * @param busy whether any order has not ended
 */
public record FurtherResults(Order.Kind kind, int coming, boolean busy) {}

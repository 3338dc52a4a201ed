package io.systole.protocol.operations;

/**
 * The results that may follow an expected one.
 *
 * @param coming how many quick orders of its kind have not ended
 * @param busy whether any order has not ended
 */
public record FurtherResults(Order.Kind kind, int coming, boolean busy) {}

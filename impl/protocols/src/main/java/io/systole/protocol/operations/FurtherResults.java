package io.systole.protocol.operations;

/**
 * The results that may soon follow an expected result, and could share its change of the CIB.
 *
 * @param coming how many quick orders of the same kind have not ended
 * @param busy whether any order has not ended
 */
public record FurtherResults(Order.Kind kind, int coming, boolean busy) {}

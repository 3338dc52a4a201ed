package io.systole.protocol.cib;

/**
 * Why a round begins no term, in words for an administrator. It decides nothing.
 *
 * @param awaitsFencing whether a term begins as soon as a fencing has succeeded
 */
public record Obstacle(String reason, String remedy, boolean awaitsFencing) {}

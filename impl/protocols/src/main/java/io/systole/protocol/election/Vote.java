package io.systole.protocol.election;

import io.systole.kernel.Epoch;

/**
 * A member's vote in a round. Votes name no candidate: all members receive the same votes in the
 * same order, so all know the winner when the last vote arrives.
 *
 * @param seen the greatest epoch that the voter has seen. It names the last DC, and lets the winner
 *     choose a greater epoch.
 */
public record Vote(Round round, Epoch seen) {}

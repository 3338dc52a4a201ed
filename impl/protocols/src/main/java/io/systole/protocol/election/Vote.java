package io.systole.protocol.election;

import io.systole.kernel.Epoch;

/**
 * A member's vote in an election round. A vote names no candidate, because every member computes
 * the same winner from the same votes.
 *
 * @param seen the greatest epoch that the voter has seen. The epochs in the votes identify the
 *     previous DC, and let the winner choose a greater epoch.
 */
public record Vote(Round round, Epoch seen) {}

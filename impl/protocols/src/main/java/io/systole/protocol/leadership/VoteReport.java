package io.systole.protocol.leadership;

/**
 * The votes as one controller reports them. It reports no move of its own that is not stored.
 *
 * @param withheld whether the votes that the sender holds must not be counted
 * @param leaving whether the sender is about to go, and takes no votes
 */
public record VoteReport(Votes votes, boolean withheld, boolean leaving) {}

package io.systole.protocol.leadership;

/**
 * The votes as one controller reports them, without that controller's unstored moves.
 *
 * @param withheld whether the votes that the sender holds must not be counted
 * @param leaving whether the sender is about to leave, and accepts no votes
 */
public record VoteReport(Votes votes, boolean withheld, boolean leaving) {}

package io.systole.protocol.leadership;

/**
 * A controller's report of who holds which vote. It omits handovers that are not yet on disk.
 *
 * @param withheld whether the sender's votes must not be counted, for example during a handover
 * @param leaving whether the sender is about to leave, and accepts no votes
 */
public record VoteReport(Votes votes, boolean withheld, boolean leaving) {}

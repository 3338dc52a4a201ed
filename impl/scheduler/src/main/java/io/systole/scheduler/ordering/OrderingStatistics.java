package io.systole.scheduler.ordering;

/**
 * The cost of ordering the actions, in steps that are the same on every machine and in every run.
 * Tests use it to measure how the work grows with the cluster.
 *
 * @param actions the number of possible actions
 * @param links the number of links between actions
 * @param followed how often a link was followed to update the flags of its ends
 * @param walked how many actions were visited to find the stops that wait for probes
 */
public record OrderingStatistics(long actions, long links, long followed, long walked) {

  public long steps() {
    return links + followed + walked;
  }
}

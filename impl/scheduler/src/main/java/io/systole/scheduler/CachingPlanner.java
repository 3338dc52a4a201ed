package io.systole.scheduler;

import io.systole.scheduler.state.CibReadingCache;
import io.systole.scheduler.state.ClusterState;
import io.systole.scheduler.state.FailureAges;
import io.systole.xml.Element;
import java.time.Duration;

/**
 * Plans repeatedly for one live cluster. Each plan equals the result of {@link Plan#of}, but
 * resource definitions and a node's histories are read only when they have changed. Not
 * thread-safe.
 */
public final class CachingPlanner {

  private final CibReadingCache earlier = CibReadingCache.fresh(FailureAges.BY_DATE);
  private FailureAges ages = FailureAges.BY_DATE;

  /** Plans the transition to what a CIB asks for. Rules are evaluated at the given time. */
  public Plan plan(Element cib, long nowEpochSeconds) {
    return Plan.of(ClusterState.read(cib, nowEpochSeconds, earlier));
  }

  /** Takes over the ages of failures from an earlier planner. Ages already known are kept. */
  public void adopt(Element earlierAges, Duration elapsed) {
    ages = ages.adopting(earlierAges, elapsed);
  }

  /**
   * Makes a live plan, which takes the operations in the CIB's ledger into account.
   *
   * @param elapsed the current reading of a monotonic clock, used to measure the age of failures
   */
  public Plan planLive(Element cib, long nowEpochSeconds, Duration elapsed) {
    ages = ages.updated(cib, nowEpochSeconds, elapsed);
    CibReadingCache aged = earlier.with(ages);
    return LivePlan.of(cib, read -> ClusterState.read(read, nowEpochSeconds, aged));
  }
}

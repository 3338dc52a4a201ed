package io.systole.scheduler;

import io.systole.scheduler.state.ClusterState;
import io.systole.scheduler.state.FailureAges;
import io.systole.scheduler.state.Recollection;
import io.systole.xml.Element;
import java.time.Duration;

/**
 * Plans for one live cluster again and again. Each plan equals that of {@link Plan#of}, but the
 * resources' definitions and the histories of a node are read only when they have changed. For one
 * thread.
 */
public final class Planner {

  private final Recollection earlier = Recollection.fresh(FailureAges.BY_DATE);
  private FailureAges ages = FailureAges.BY_DATE;

  /**
   * Plans the transition to what a CIB asks for.
   *
   * @param cib the element {@code cib}
   * @param nowEpochSeconds the time at which rules are evaluated
   */
  public Plan plan(Element cib, long nowEpochSeconds) {
    return Plan.of(ClusterState.read(cib, nowEpochSeconds, earlier));
  }

  /** Takes the {@code <failure-ages>} of an earlier planner, for the failures that are new here. */
  public void adopt(Element earlierAges, Duration elapsed) {
    ages = ages.adopting(earlierAges, elapsed);
  }

  /**
   * Plans beside the operations that the CIB's ledger has.
   *
   * @param elapsed the time by a clock that never jumps, by which failures expire
   */
  public Plan planLive(Element cib, long nowEpochSeconds, Duration elapsed) {
    ages = ages.updated(cib, nowEpochSeconds, elapsed);
    Recollection aged = earlier.with(ages);
    return LivePlan.of(cib, read -> ClusterState.read(read, nowEpochSeconds, aged));
  }
}

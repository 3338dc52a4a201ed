package io.systole.scheduler;

import io.systole.scheduler.state.ClusterState;
import io.systole.scheduler.state.Definitions;
import io.systole.scheduler.state.RecordedHistories;
import io.systole.scheduler.underway.LivePlan;
import io.systole.xml.Element;

/**
 * Plans for one live cluster again and again. Each plan equals that of {@link Plan#of}, but the
 * resources' definitions and the histories of a node are read only when they have changed. For one
 * thread.
 */
public final class Planner {

  private final Definitions definitions = new Definitions();
  private final RecordedHistories histories = new RecordedHistories();

  /**
   * Plans the transition to what a CIB asks for.
   *
   * @param cib the element {@code cib}
   * @param nowEpochSeconds the time at which rules are evaluated
   */
  public Plan plan(Element cib, long nowEpochSeconds) {
    return Plan.of(ClusterState.read(cib, nowEpochSeconds, definitions, histories));
  }

  /** Plans beside the operations that the CIB's ledger has. */
  public LivePlan planLive(Element cib, long nowEpochSeconds) {
    return LivePlan.of(
        cib, read -> ClusterState.read(read, nowEpochSeconds, definitions, histories));
  }
}

package io.systole.scheduler;

import io.systole.scheduler.state.ClusterState;
import io.systole.scheduler.state.RecordedHistories;
import io.systole.xml.Element;

/**
 * Plans for one live cluster again and again. Each plan equals that of {@link Plan#of}, but the
 * histories of a node are read only when they are other elements than the time before. For one
 * thread.
 */
public final class Planner {

  private final RecordedHistories histories = new RecordedHistories();

  /**
   * Plans the transition to what a CIB asks for.
   *
   * @param cib the element {@code cib}
   * @param nowEpochSeconds the time at which rules are evaluated
   */
  public Plan plan(Element cib, long nowEpochSeconds) {
    return Plan.of(ClusterState.read(cib, nowEpochSeconds, histories));
  }
}

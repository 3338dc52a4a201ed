package io.systole.scheduler;

import io.systole.scheduler.state.Origin;
import io.systole.xml.Element;

/**
 * Decides what the cluster has to do. Pure: the same CIB and time give the same schedule.
 *
 * <p>A pipeline of phases, each with an immutable result: cluster state, preferences, assignment,
 * possible actions, their ordering, and the graph.
 */
public final class Scheduler {

  private Scheduler() {}

  /**
   * Reads a whole CIB, status section included, and plans the transition to what it asks for.
   *
   * @param cib the element {@code cib}
   * @param nowEpochSeconds the time at which rules are evaluated
   */
  public static Schedule schedule(Element cib, long nowEpochSeconds) {
    return schedule(cib, nowEpochSeconds, Origin.LIVE);
  }

  /** Plans the transition for a CIB that may come from a file. */
  public static Schedule schedule(Element cib, long nowEpochSeconds, Origin origin) {
    return new Schedule(Plan.of(cib, nowEpochSeconds, origin).graph());
  }
}

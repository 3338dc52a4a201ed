package io.systole.admin.cib;

import io.systole.cib.history.RunningOperations;
import io.systole.cib.upgrade.InMemoryCibUpgrade;
import io.systole.scheduler.LivePlan;
import io.systole.scheduler.Plan;
import io.systole.scheduler.simulate.Services;
import io.systole.scheduler.state.ClusterState;
import io.systole.scheduler.state.Origin;
import io.systole.xml.Element;
import java.util.Set;

/**
 * Plans as the DC does: for the cluster as it will be when the running operations have succeeded.
 */
public final class PlanForecast {
  private PlanForecast() {}

  /** The plan that the cluster will follow once the running operations have succeeded. */
  public static Plan plan(Element cib, long nowEpochSeconds, Origin origin) {
    return previewing(nowEpochSeconds, origin).plan(withLedger(cib));
  }

  /** The plan for the time after the running operations, with a reason for each score. */
  public static Plan explained(Element cib, long nowEpochSeconds, Origin origin) {
    return previewing(nowEpochSeconds, origin).explaining().plan(withLedger(cib));
  }

  /** The CIB as it will be once the running operations have succeeded. */
  public static Element afterwards(Element cib, long nowEpochSeconds) {
    return RunningOperations.removed(
        RunningOperations.any(cib)
            ? plan(cib, nowEpochSeconds, Origin.LIVE).cluster().cib()
            : InMemoryCibUpgrade.of(cib));
  }

  /** The plan as the DC makes it, with the running operations as actions of the graph. */
  public static Plan live(Element cib, long nowEpochSeconds, Origin origin) {
    return planner(nowEpochSeconds, origin).plan(withLedger(cib));
  }

  /** The ids, without instance numbers, of primitives with a running or planned operation. */
  public static Set<String> busy(Element cib, long nowEpochSeconds) {
    return Services.busy(cib, live(cib, nowEpochSeconds, Origin.LIVE));
  }

  /**
   * A planner for previews. If a resource's parameters change during an operation, the plan already
   * includes the resulting restart. This is off for a CIB from a file: its passwords may be masked,
   * and would then look like changed parameters.
   */
  private static LivePlan previewing(long now, Origin origin) {
    return origin == Origin.LIVE ? planner(now, origin).previewing() : planner(now, origin);
  }

  private static LivePlan planner(long now, Origin origin) {
    return LivePlan.reading(cib -> ClusterState.read(cib, now, origin));
  }

  private static Element withLedger(Element cib) {
    return RunningOperations.inLedger(InMemoryCibUpgrade.of(cib));
  }
}

package io.systole.admin.snapshots;

import io.systole.admin.cib.PlanForecast;
import io.systole.cib.upgrade.InMemoryCibUpgrade;
import io.systole.node.snapshots.Snapshot;
import io.systole.scheduler.LivePlan;
import io.systole.scheduler.Plan;
import io.systole.scheduler.simulate.Change;
import io.systole.scheduler.simulate.PlainLanguageSummary;
import io.systole.scheduler.simulate.PlanDifference;
import io.systole.scheduler.state.CibReadingCache;
import io.systole.scheduler.state.ClusterState;
import io.systole.scheduler.state.FailureAges;
import io.systole.scheduler.state.Origin;
import io.systole.xml.Element;

/**
 * A new plan that is computed from a stored snapshot.
 *
 * @param explained the plan with the reasons for its scores
 * @param faithful false if the new plan differs from the DC's, as the DC ran another version
 */
public record PlanFromSnapshot(Plan explained, boolean faithful) {

  public static PlanFromSnapshot of(Snapshot snapshot) {
    String graph = snapshot.summary().graph();
    if (graph.isEmpty()) {
      return new PlanFromSnapshot(
          PlanForecast.explained(snapshot.cib(), snapshot.summary().nowSeconds(), Origin.LIVE),
          true);
    }
    // Plan with the DC's original inputs: the time, running operations and ages of failures.
    Plan plan =
        LivePlan.reading(cib -> read(snapshot, cib))
            .explaining()
            .plan(InMemoryCibUpgrade.of(snapshot.cib()));
    return new PlanFromSnapshot(plan, plan.graph().toXml().digest().toString().equals(graph));
  }

  /** Whether {@code plan} has the steps recorded in the snapshot. Their reasons may differ. */
  public static boolean hasDecisionsOf(Snapshot snapshot, Plan plan) {
    return PlainLanguageSummary.of(plan).stream()
        .filter(change -> !(change instanceof Change.OfResource one && one.blocked()))
        .map(PlanDifference::line)
        .map(PlanFromSnapshot::withoutReason)
        .toList()
        .equals(
            snapshot.summary().decisions().stream()
                .map(Snapshot.Decision::text)
                .map(PlanFromSnapshot::withoutReason)
                .toList());
  }

  /** Cuts off the "because ..." clause, which another version may word differently. */
  private static String withoutReason(String decision) {
    return decision.replaceFirst(" because .*", "");
  }

  /**
   * Returns the snapshot's CIB with {@code execution-date} set to the snapshot's time. Commands
   * then evaluate the CIB as of that time.
   */
  public static Element dated(Snapshot snapshot) {
    return snapshot.cib().with("execution-date", Long.toString(snapshot.summary().nowSeconds()));
  }

  private static ClusterState read(Snapshot snapshot, Element cib) {
    FailureAges ages =
        FailureAges.of(
            snapshot.summary().ages().stream()
                .map(one -> new FailureAges.Age(one.nodeId(), one.dateSeconds(), one.ageSeconds()))
                .toList());
    return ClusterState.read(cib, snapshot.summary().nowSeconds(), CibReadingCache.fresh(ages));
  }
}

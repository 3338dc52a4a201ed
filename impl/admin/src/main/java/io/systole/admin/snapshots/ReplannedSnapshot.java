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
 * A snapshot, planned again.
 *
 * @param explained the plan with the reasons for its scores
 * @param faithful false if the DC computed another graph, because it ran another version
 */
public record ReplannedSnapshot(Plan explained, boolean faithful) {

  public static ReplannedSnapshot of(Snapshot snapshot) {
    String graph = snapshot.summary().graph();
    if (graph.isEmpty()) {
      return new ReplannedSnapshot(
          PlanForecast.explained(snapshot.cib(), snapshot.summary().nowSeconds(), Origin.LIVE),
          true);
    }
    // Use what the DC used: its time, its running operations, and how old each failure was then.
    Plan plan =
        LivePlan.reading(cib -> read(snapshot, cib))
            .explaining()
            .plan(InMemoryCibUpgrade.of(snapshot.cib()));
    return new ReplannedSnapshot(plan, plan.graph().toXml().digest().toString().equals(graph));
  }

  /** Whether a new plan has the same steps as the DC recorded in the snapshot, reasons aside. */
  public static boolean hasDecisionsOf(Snapshot snapshot, Plan plan) {
    return PlainLanguageSummary.of(plan).stream()
        .filter(change -> !(change instanceof Change.OfResource one && one.blocked()))
        .map(PlanDifference::line)
        .map(ReplannedSnapshot::withoutReason)
        .toList()
        .equals(
            snapshot.summary().decisions().stream()
                .map(Snapshot.Decision::text)
                .map(ReplannedSnapshot::withoutReason)
                .toList());
  }

  /** Cuts off the "because ..." clause, which another version may word differently. */
  private static String withoutReason(String decision) {
    return decision.replaceFirst(" because .*", "");
  }

  /** The snapshot's CIB with {@code execution-date}, so commands evaluate it at that time. */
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

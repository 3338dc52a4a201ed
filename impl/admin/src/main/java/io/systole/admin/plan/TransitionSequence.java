package io.systole.admin.plan;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Iterables;
import io.systole.admin.cib.PlanForecast;
import io.systole.cib.history.RunningOperations;
import io.systole.scheduler.LivePlan;
import io.systole.scheduler.Plan;
import io.systole.scheduler.simulate.SimulationUntilStable;
import io.systole.scheduler.state.ClusterState;
import io.systole.scheduler.state.Origin;
import io.systole.xml.Element;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * The transitions by which a cluster comes to rest if all operations succeed. One transition can
 * require another: resources start on a remote node only when its connection is up.
 *
 * @param plans the plan of each transition; at least one
 */
public record TransitionSequence(ImmutableList<Plan> plans, ClusterState rest) {

  private static final int MAX_TRANSITIONS = 16;

  public static TransitionSequence of(Element cib, long nowEpochSeconds, Origin origin) {
    Plan plan = PlanForecast.plan(cib, nowEpochSeconds, origin);
    List<Plan> plans = new ArrayList<>(List.of(plan));
    Set<Step> known = new HashSet<>(Step.of(plan));
    while (PlanPreview.operations(plan) > 0 && plans.size() < MAX_TRANSITIONS) {
      plan = LivePlan.ofHistories(SimulationUntilStable.after(plan));
      if (!known.addAll(Step.of(plan).stream().filter(step -> !step.blocked()).toList())) {
        break;
      }
      plans.add(plan);
    }
    return new TransitionSequence(ImmutableList.copyOf(plans), plan.cluster());
  }

  /** Continues the simulation: after the last plan, switches to the given CIB's configuration. */
  public TransitionSequence then(Element cib) {
    Element status =
        RunningOperations.removed(rest.cib()).child("status").orElse(Element.of("status"));
    TransitionSequence next =
        of(cib.withoutChildren(part -> part.is("status")).plus(status), rest.now(), rest.origin());
    return new TransitionSequence(
        ImmutableList.copyOf(Iterables.concat(plans, next.plans)), next.rest);
  }
}

package io.systole.admin.simulate;

import com.google.common.collect.ImmutableList;
import io.systole.admin.AdminException;
import io.systole.admin.cib.SavedCib;
import io.systole.admin.plan.Step;
import io.systole.admin.status.ClusterStatus;
import io.systole.admin.view.CibQuestion;
import io.systole.admin.view.CibWithAclUser;
import io.systole.scheduler.Plan;
import io.systole.scheduler.simulate.Simulation;
import io.systole.scheduler.simulate.SimulationRequest;
import java.util.Optional;

/**
 * The result of a simulation.
 *
 * @param before the status on which the plan is based, after simulated events such as a node loss
 * @param steps empty if no plan was asked for
 * @param after the status after the transition, if that was executed
 * @param complaints messages about requests that could not be simulated
 * @param report the whole result as {@code crm_simulate} prints it
 */
public record SimulationResult(
    Simulation.End end,
    ClusterStatus before,
    ImmutableList<Step> steps,
    Optional<ClusterStatus> after,
    ImmutableList<String> complaints,
    String report) {

  public static SimulationResult of(Simulation.Outcome outcome) {
    Plan plan = outcome.plan();
    long now = plan == null ? SavedCib.now(outcome.input()) : plan.cluster().now();
    return new SimulationResult(
        outcome.end(),
        ClusterStatus.of(outcome.input(), now),
        plan == null ? ImmutableList.of() : Step.of(plan),
        Optional.ofNullable(outcome.output()).map(cib -> ClusterStatus.of(cib, now)),
        outcome.complaints(),
        outcome.report());
  }

  /** Whether another result has the same steps, and the same status before and after them. */
  public boolean hasFactsOf(SimulationResult other) {
    return steps.equals(other.steps) && before.equals(other.before) && after.equals(other.after);
  }

  public record Simulated(SimulationRequest request) implements CibQuestion<SimulationResult> {
    @Override
    public Class<SimulationResult> result() {
      return SimulationResult.class;
    }

    @Override
    public SimulationResult answer(CibWithAclUser view) throws AdminException {
      return FilteredSimulation.run(view, request);
    }
  }
}

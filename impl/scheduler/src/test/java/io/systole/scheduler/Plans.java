package io.systole.scheduler;

import static java.util.Objects.requireNonNull;

import io.systole.scheduler.simulate.Simulation;
import io.systole.scheduler.simulate.SimulationRequest;
import io.systole.scheduler.state.Origin;
import io.systole.testing.cibs.CibBuilder;
import java.util.function.Function;

/** Runs the scheduler on a test's CIB. The methods are arguments for {@link CibBuilder#to}. */
public final class Plans {

  private Plans() {}

  /** The graph at time 0. */
  public static GraphWords graph(CibBuilder cib) {
    return cib.to(graphAt(0));
  }

  public static Function<CibBuilder, GraphWords> graphAt(long nowEpochSeconds) {
    return cib -> new GraphWords(Plan.of(cib.build(), nowEpochSeconds, Origin.LIVE).graph());
  }

  /** The plan with all its phases and reasons. */
  public static Plan explained(CibBuilder cib) {
    return Plan.explained(cib.build(), 0, Origin.LIVE);
  }

  /** Executes the plan. Later calls of the builder are changes to a running cluster. */
  public static CibBuilder running(CibBuilder cib) {
    return cib.historiesOf(
        requireNonNull(Simulation.run(cib.build(), SimulationRequest.execution(0)).output()));
  }
}

package io.systole.refinement.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.google.common.collect.ImmutableList;
import io.systole.conformance.binding.NodeNumbering;
import io.systole.conformance.tla.Tla;
import io.systole.conformance.tlc.TlcEvaluator;
import io.systole.conformance.tlc.TlcException;
import io.systole.refinement.manifest.Manifest;
import io.systole.refinement.spec.Specs;
import io.systole.refinement.tlc.TlcSpec;
import io.systole.simulation.BrokenPromise;
import io.systole.simulation.ClusterStep;
import io.systole.simulation.FaultKind;
import io.systole.simulation.FaultOptions;
import io.systole.simulation.Sabotage;
import io.systole.simulation.Simulation;
import io.systole.simulation.SimulationOptions;
import io.systole.testing.seeds.Seeds;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumSet;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Simulated daemons take no step that the one page in {@code spec/cluster} does not have. */
@Tag("slow")
class ClusterRefinementTest {

  private static final int LEAST_RUNS =
      Integer.getInteger("systole.cluster.seeds", Seeds.count(7, 40));

  /** Further runs are made until each kind of step has come up, but no more than so many. */
  private static final int MAX_RUNS = Math.max(LEAST_RUNS, 40);

  /** A step of the cluster, and what the nodes really held before it. */
  private record Observed(ClusterStep happening, ImmutableList<List<String>> holdings) {}

  @Test
  void everyStepOfASimulatedClusterIsAStepOfTheSpecification() throws TlcException {
    EnumSet<ClusterStep.Kind> kinds = EnumSet.noneOf(ClusterStep.Kind.class);
    try (TlcEvaluator spec = spec()) {
      for (int seed = 0; seed < MAX_RUNS; seed++) {
        if (seed >= LEAST_RUNS && EnumSet.complementOf(kinds).isEmpty()) {
          break;
        }
        List<Observed> steps = new ArrayList<>();
        var _ = observed(SimulationOptions.of(seed, seed % 4 == 3 ? 2 : 3), steps).run();
        steps.forEach(step -> kinds.add(step.happening().kind()));
        assertEquals("Taken", firstRefusal(spec, steps), "seed " + seed);
      }
    }
    assertEquals(EnumSet.allOf(ClusterStep.Kind.class), kinds);
  }

  @Test
  void aClusterWhoseSwitchesLieIsNoRefinement() throws TlcException {
    Sabotage lying =
        new Sabotage() {
          @Override
          public boolean switchesLie() {
            return true;
          }
        };
    List<Observed> steps = new ArrayList<>();
    FaultOptions crashes = FaultOptions.of(Duration.ofSeconds(10), FaultKind.NODE_CRASH);
    Simulation run = observed(SimulationOptions.of(1).with(lying).with(crashes), steps);
    assertThrows(BrokenPromise.class, run::run);
    try (TlcEvaluator spec = spec()) {
      assertEquals("NOT_FENCED", firstRefusal(spec, steps));
    }
  }

  private static TlcEvaluator spec() throws TlcException {
    Manifest manifest = Specs.manifest("cluster");
    return new TlcSpec(manifest.folder(), "Cluster", "MCCluster", manifest.libraries()).evaluator();
  }

  private static Simulation observed(SimulationOptions options, List<Observed> steps) {
    Simulation run = new Simulation(options);
    run.listen(happening -> steps.add(new Observed(happening, run.holdings())));
    return run;
  }

  private static String firstRefusal(TlcEvaluator spec, List<Observed> steps) throws TlcException {
    Tla.Function state = (Tla.Function) spec.evaluate("Initial");
    for (Observed step : steps) {
      assertEquals(
          Tla.set(step.holdings().stream().map(pair -> Tla.tuple(texts(pair))).toList()),
          state.get("holds"),
          step::toString);
      Tla.Function next = (Tla.Function) spec.evaluate("TraceStep", state, event(step.happening()));
      if (next.get("outcome") instanceof Tla.Text(String outcome) && !outcome.equals("Taken")) {
        return outcome;
      }
      state = (Tla.Function) next.get("to");
    }
    return "Taken";
  }

  private static Tla event(ClusterStep happening) {
    return Tla.record(
        "type", Tla.of(happening.kind().name()),
        "who", Tla.of(happening.who().replace(' ', '_')),
        "what", Tla.of(happening.what()),
        "epoch", happening.epoch().map(NodeNumbering.count(3)::epoch).orElse(Tla.tuple()),
        "changes", Tla.set(texts(happening.changes())));
  }

  private static List<Tla> texts(Collection<String> texts) {
    return texts.stream().map(Tla::of).toList();
  }
}

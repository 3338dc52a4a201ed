package io.systole.refinement.trace;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableListMultimap;
import com.google.common.collect.ImmutableSortedSet;
import io.systole.cib.lineage.StoredCib;
import io.systole.conformance.TraceValidator;
import io.systole.conformance.binding.ElectionBinding;
import io.systole.conformance.binding.FencingBinding;
import io.systole.conformance.binding.FencingTlaValues;
import io.systole.conformance.binding.JoinBinding;
import io.systole.conformance.binding.NodeNumbering;
import io.systole.conformance.binding.SpecificationBinding;
import io.systole.conformance.binding.TransitionBinding;
import io.systole.conformance.tlc.TlcEvaluator;
import io.systole.conformance.tlc.TlcException;
import io.systole.kernel.NodeName;
import io.systole.kernel.Trace;
import io.systole.protocol.cib.CibEffect;
import io.systole.protocol.cib.CibEvent;
import io.systole.protocol.cib.CibState;
import io.systole.protocol.election.ElectionEffect;
import io.systole.protocol.election.ElectionEvent;
import io.systole.protocol.election.ElectionState;
import io.systole.protocol.fencing.FencingEffect;
import io.systole.protocol.fencing.FencingEvent;
import io.systole.protocol.fencing.FencingState;
import io.systole.protocol.join.JoinEffect;
import io.systole.protocol.join.JoinEvent;
import io.systole.protocol.join.JoinState;
import io.systole.protocol.transition.TransitionEffect;
import io.systole.protocol.transition.TransitionEvent;
import io.systole.protocol.transition.TransitionState;
import io.systole.refinement.cib.RunningReplicas;
import io.systole.refinement.manifest.Manifest;
import io.systole.refinement.spec.Specs;
import io.systole.refinement.tlc.TlcSpec;
import io.systole.simulation.SimulatedCib;
import io.systole.simulation.Simulation;
import io.systole.simulation.SimulationOptions;
import io.systole.testing.seeds.Seeds;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * The machines of simulated clusters, which lose nodes, messages and time, take no step that their
 * specifications do not: elections, join sequences and transitions within the controllers, replicas
 * of the CIB, and fencers. {@code -Dsystole.trace.seeds=N} validates that many runs, {@code
 * -Dsystole.trace.seed=N} begins with that one. Every other run is one of two nodes.
 */
@Tag("slow")
class SimulationTraceTest {

  /** The nodes, and who stands for nobody in the term of a CIB that no DC has made anybody's. */
  private static final NodeNumbering NAMES =
      NodeNumbering.of(
          ImmutableSortedSet.<NodeName>naturalOrder()
              .addAll(NodeNumbering.count(3).nodes())
              .add(StoredCib.BEFORE_ALL.coordinator())
              .build());

  /** The devices of the simulated CIB. */
  private static final ImmutableList<String> DEVICES =
      NodeNumbering.count(3).nodes().stream()
          .flatMap(node -> SimulatedCib.devices(node).stream())
          .collect(ImmutableList.toImmutableList());

  private static final long FIRST = Long.getLong("systole.trace.seed", 4);
  private static final int LEAST_RUNS =
      Integer.getInteger("systole.trace.seeds", Seeds.count(7, 40));

  /** Further runs are made until each machine has taken enough steps, but no more than so many. */
  private static final int MAX_RUNS = Math.max(LEAST_RUNS, 40);

  /** Each machine takes more steps per run, on average. */
  private static final int FEW_STEPS = 20;

  /** A run and the steps of the machines in it. */
  private record Run(
      SimulationOptions options, ImmutableListMultimap<String, Trace.TracedStep> parts) {

    static Run of(long seed) {
      SimulationOptions options = SimulationOptions.of(seed, seed % 2 == 0 ? 3 : 2);
      ImmutableListMultimap.Builder<String, Trace.TracedStep> parts =
          ImmutableListMultimap.builder();
      Trace trace = step -> parts.put(step.machine(), step);
      var _ = new Simulation(options.withTrace(trace)).run();
      return new Run(options, parts.build());
    }

    boolean has(int nodes) {
      return options.nodes() == nodes;
    }
  }

  /**
   * Whose steps are validated.
   *
   * @param machine the name that traces know it by
   * @param module that has the operator, with its configuration
   */
  private record Subject(String machine, String protocol, String module, String model) {}

  private static final List<Run> RUNS = new ArrayList<>();

  @BeforeAll
  static void run() {
    for (int i = 0; i < MAX_RUNS; i++) {
      if (RUNS.size() < LEAST_RUNS || !hasEnoughSteps(2) || !hasEnoughSteps(3)) {
        RUNS.add(Run.of(FIRST + i));
      }
    }
  }

  private static boolean hasEnoughSteps(int nodes) {
    List<Run> runs = RUNS.stream().filter(run -> run.has(nodes)).toList();
    return Stream.of("Election", "Join", "Transition", "Cib", "Fencing")
        .allMatch(machine -> steps(runs, machine) > FEW_STEPS * runs.size());
  }

  private static int steps(List<Run> runs, String machine) {
    return runs.stream().mapToInt(run -> run.parts().get(machine).size()).sum();
  }

  /** Frees the runs, so that other tests in this process have the memory. */
  @AfterAll
  static void forget() {
    RUNS.clear();
  }

  @Test
  void electionsAreAsSpecified() throws TlcException {
    Subject subject = new Subject("Election", "election", "MCElection", "MCElectionRounds");
    validate(subject, run -> run.has(3), SimulationTraceTest::election);
  }

  /** The model has as many nodes as are expected. */
  @Test
  void electionsOfTwoNodesAreAsSpecified() throws TlcException {
    Subject subject = new Subject("Election", "election", "MCElection", "MCElection");
    validate(subject, run -> run.has(2), SimulationTraceTest::election);
  }

  private static TraceValidator.Form<ElectionState, ElectionEvent, ElectionEffect> election() {
    return form(
        ElectionState.class, ElectionEvent.class, ElectionEffect.class, new ElectionBinding(NAMES));
  }

  @Test
  void joinsAreAsSpecified() throws TlcException {
    validate(
        new Subject("Join", "join", "MCJoin", "MCJoin"),
        _ -> true,
        () -> form(JoinState.class, JoinEvent.class, JoinEffect.class, new JoinBinding(NAMES)));
  }

  @Test
  void transitionsAreAsSpecified() throws TlcException {
    validate(
        new Subject("Transition", "transition", "MCTransition", "MCTransition"),
        _ -> true,
        () ->
            form(
                TransitionState.class,
                TransitionEvent.class,
                TransitionEffect.class,
                new TransitionBinding()));
  }

  @Test
  void replicasAreAsSpecified() throws TlcException {
    validate(
        new Subject("Cib", "cib", "CibTrace", "CibTrace"),
        _ -> true,
        () ->
            form(CibState.class, CibEvent.class, CibEffect.class, RunningReplicas.binding(NAMES)));
  }

  @Test
  void fencersAreAsSpecified() throws TlcException {
    validate(
        new Subject("Fencing", "fencing", "MCFencing", "MCFencing"),
        _ -> true,
        () ->
            form(
                FencingState.class,
                FencingEvent.class,
                FencingEffect.class,
                new FencingBinding(new FencingTlaValues(NAMES, DEVICES))));
  }

  private static <S, E, F> TraceValidator.Form<S, E, F> form(
      Class<S> states, Class<E> events, Class<F> effects, SpecificationBinding<S, E, F> binding) {
    return new TraceValidator.Form<>("TraceStep", states, events, effects, NAMES, binding);
  }

  private static <S, E, F> void validate(
      Subject subject, Predicate<Run> chosen, Supplier<TraceValidator.Form<S, E, F>> form)
      throws TlcException {
    List<Run> runs = RUNS.stream().filter(chosen).toList();
    // A run in which nothing goes wrong may be a short one.
    int all = steps(runs, subject.machine());
    assertTrue(
        all > FEW_STEPS * runs.size(), () -> subject.machine() + " took but " + all + " steps");
    Manifest manifest = Specs.manifest(subject.protocol());
    TlcSpec spec =
        new TlcSpec(manifest.folder(), subject.module(), subject.model(), manifest.libraries());
    try (TlcEvaluator evaluator = spec.evaluator()) {
      for (Run run : runs) {
        assertEquals(
            ImmutableList.of(),
            new TraceValidator<>(evaluator, form.get())
                .validate(run.parts().get(subject.machine())),
            () -> "seed " + run.options().seed() + " of " + run.options().nodes() + " nodes");
      }
    }
  }
}

package io.systole.refinement.spec;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Multiset;
import com.google.common.collect.Multisets;
import io.systole.conformance.TraceValidator;
import io.systole.conformance.TracedStepKind;
import io.systole.conformance.tlc.TlcEvaluator;
import io.systole.conformance.tlc.TlcException;
import io.systole.kernel.Trace;
import io.systole.refinement.graph.Composition;
import io.systole.refinement.manifest.Coverage;
import io.systole.refinement.manifest.Manifest;
import io.systole.refinement.tlc.TlcSpec;
import io.systole.refinement.trace.RandomWalk;
import io.systole.testing.seeds.Seeds;
import java.io.IOException;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

/**
 * Walks a protocol's machines at random, far beyond its models, and holds each step against the
 * specification. {@code -Dsystole.trace.seed=N} begins elsewhere, {@code -Dsystole.trace.walks=N}
 * walks more often. A sample goes on until it covers all that the manifest demands.
 *
 * @param walks how often and how far
 * @param told what the composition keeps of a state
 * @param hearing the actions by which a node receives something
 * @param form how a step is put to the specification
 */
public record WalkCheck<S, E, F>(
    Walks walks,
    UnaryOperator<S> told,
    ImmutableSet<String> hearing,
    TraceValidator.Form<S, E, F> form) {

  private static final long SEED = Long.getLong("systole.trace.seed", 1);

  /**
   * How often, and how far.
   *
   * @param module that has the operator by which steps are checked
   * @param model its configuration
   * @param undecided see {@link RandomWalk.Form}
   */
  public record Walks(
      String protocol,
      String module,
      String model,
      int count,
      int steps,
      ImmutableSet<String> undecided) {

    /** Walks of a protocol whose specification decides everything. */
    public Walks(String protocol, String module, String model, int count, int steps) {
      this(protocol, module, model, count, steps, ImmutableSet.of());
    }
  }

  /**
   * Fails at the first step that is not as specified, and counts the others for coverage.
   *
   * @param rare the walks that take rare steps. They come first, so that a sample ends soon. The
   *     output names the walks that have added coverage.
   */
  public void walk(Function<RandomWalk<S, E, F>, Composition<?>> composition, List<Integer> rare)
      throws TlcException, IOException {
    int count = Integer.getInteger("systole.trace.walks", walks.count());
    Set<Integer> order = new LinkedHashSet<>(rare);
    int least = Math.max(least(count), rare.size() + 1);
    IntStream.range(0, count).forEach(order::add);
    Manifest manifest = Specs.manifest(walks.protocol());
    TlcSpec spec =
        new TlcSpec(manifest.folder(), walks.module(), walks.model(), manifest.libraries());
    try (TlcEvaluator evaluator = spec.evaluator()) {
      TraceValidator<S, E, F> validator = new TraceValidator<>(evaluator, form);
      Set<String> missing = new TreeSet<>(Coverage.ofTraces(manifest, validator.kinds()).missing());
      missing.removeAll(manifest.untraced().keySet());
      int done = 0;
      for (int i : order) {
        if (done >= least && missing.isEmpty()) {
          break;
        }
        done++;
        Set<TracedStepKind> before = validator.kinds().elementSet();
        assertEquals(
            ImmutableList.of(), validator.validate(steps(composition, i)), "seed " + (SEED + i));
        Multiset<TracedStepKind> added =
            Multisets.filter(validator.kinds(), k -> !before.contains(k));
        if (missing.retainAll(Coverage.ofTraces(manifest, added).missing())) {
          System.out.println("walk " + i + " of " + walks.protocol() + " adds coverage");
        }
      }
      Specs.traced(walks.protocol(), validator.kinds());
    }
  }

  /** A sixth of the walks. A run that asks for a count makes all, as does a mutation test. */
  private static int least(int count) {
    boolean all =
        Seeds.ALL
            || !GraphCheck.KEPT.isEmpty()
            || System.getProperty("systole.trace.walks") != null;
    return all ? count : Math.ceilDiv(count, 6);
  }

  private List<Trace.TracedStep> steps(
      Function<RandomWalk<S, E, F>, Composition<?>> composition, int number) {
    RandomWalk<S, E, F> walk =
        new RandomWalk<>(
            new RandomWalk.Form<>(
                walks.protocol() + " " + number, told, hearing, walks.undecided()));
    return walk.walk(composition.apply(walk), new Random(SEED + number), walks.steps());
  }
}

package io.systole.refinement.spec;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.systole.conformance.graph.StateGraph;
import io.systole.conformance.tlc.TlcException;
import io.systole.conformance.tlc.TlcSpec;
import io.systole.refinement.checked.Check;
import io.systole.refinement.checked.CheckFailedException;
import io.systole.refinement.checked.Inputs;
import io.systole.refinement.graph.Bounds;
import io.systole.refinement.graph.Composition;
import io.systole.refinement.graph.Explorer;
import io.systole.refinement.graph.GraphComparer;
import io.systole.refinement.graph.GraphDifference;
import io.systole.refinement.graph.GraphDigest;
import io.systole.refinement.manifest.Configuration;
import io.systole.refinement.manifest.Coverage;
import io.systole.refinement.manifest.Manifest;
import io.systole.refinement.manifest.Model;
import io.systole.refinement.manifest.ModelRun;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;

/**
 * Compares the code's graphs with those of a specification, one test per model. Further tests check
 * the coverage of their edges, and that the comparison finds a dropped guard. The code is always
 * explored, except in a sample of the large graphs. TLC walks a model only if its result is
 * repeated, or if the digests differ.
 */
public final class GraphCheck implements Check.Graphs {

  /**
   * Where graphs are kept that TLC has found, so that the code alone is walked; normally nowhere.
   */
  static final String KEPT = System.getProperty("systole.graphs", "");

  private static final long MANY_EDGES = 200_000;

  private static final ConcurrentHashMap<Path, TlcSpec.Walk> KNOWN = new ConcurrentHashMap<>();

  private final Manifest manifest;
  private final BiFunction<String, Bounds, Composition<?>> code;
  private final Map<String, StateGraph> graphs = new TreeMap<>();
  private final Map<String, TlcSpec.Walk> walks = new TreeMap<>();

  private GraphCheck(Manifest manifest, BiFunction<String, Bounds, Composition<?>> code) {
    this.manifest = manifest;
    this.code = code;
  }

  /**
   * Tests that the code has the graphs of the specification, and that together they take every
   * action and every guard.
   *
   * @param code the machines within the bounds of a model
   */
  public static Stream<DynamicTest> sameGraphs(
      String protocol, Function<Bounds, Composition<?>> code) {
    return sameGraphs(protocol, (model, bounds) -> code.apply(bounds));
  }

  /**
   * The same for machines whose configuration is not in the bounds.
   *
   * @param code the machines of a model by its name, within its bounds
   */
  public static Stream<DynamicTest> sameGraphs(
      String protocol, BiFunction<String, Bounds, Composition<?>> code) {
    GraphCheck check = new GraphCheck(Specs.manifest(protocol), code);
    List<Check.OfGraph> models = Specs.checks(check.manifest, Check.OfGraph.class);
    List<DynamicTest> tests = new ArrayList<>();
    Deque<Check.OfGraph> leftOut = new ArrayDeque<>();
    for (Check.OfGraph model : models) {
      if (isExplored(model)) {
        tests.add(DynamicTest.dynamicTest(model.model().name(), () -> check.same(model)));
      } else {
        leftOut.add(model);
      }
    }
    if (Specs.wantsAll() && KEPT.isEmpty()) {
      tests.add(DynamicTest.dynamicTest("coverage", () -> check.coverage(leftOut)));
      for (Check guard : Specs.checks(check.manifest, Check.OfGuard.class)) {
        tests.add(DynamicTest.dynamicTest(guard.name(), () -> StoredResults.of(guard, check)));
      }
    }
    return tests.stream();
  }

  /** A build explores a large graph for one seed in five, and a test of changed code never. */
  private static boolean isExplored(Check.OfGraph check) {
    String model = check.model().name();
    boolean drawn = KEPT.isEmpty() && Sampling.oneOf(5) == Math.floorMod(model.hashCode(), 5);
    return check.manifest().graphs().getOrDefault(model, 0L) <= MANY_EDGES
        || StoredResults.UNUSED
        || drawn;
  }

  private void same(Check.OfGraph check) throws IOException, TlcException, CheckFailedException {
    String model = check.model().name();
    String digest = StoredResults.of(check, this).digest();
    String config = Files.readString(manifest.folder().resolve(model + ".cfg"));
    Bounds bounds = new Bounds(Configuration.constants(config));
    StateGraph ours = Explorer.explore(code.apply(model, bounds));
    String ourDigest = GraphDigest.of(ours);
    // A test of changed code needs only the verdict, not the way to the difference.
    if (walks.containsKey(model) || (!ourDigest.equals(digest) && KEPT.isEmpty())) {
      StateGraph spec = walk(check.model()).graph();
      walks.remove(model);
      assertEquals(
          "", GraphComparer.compare(spec, ours).map(GraphDifference::toString).orElse(""), model);
      assertEquals(spec.size(), ours.size(), () -> "states of " + model);
    }
    assertEquals(digest, ourDigest, () -> StoredResults.wrong(check));
    graphs.put(model, ours);
  }

  @Override
  public StateGraph graph(Model model) throws TlcException {
    StateGraph same = graphs.get(model.name());
    return same == null ? walk(model).graph() : same;
  }

  @Override
  public TlcSpec.Walk walk(Model model) throws TlcException {
    TlcSpec.Walk walk = walks.get(model.name());
    if (walk == null) {
      try {
        walk = walked(model.name());
      } catch (IOException e) {
        throw new TlcException("could not read the modules of " + model.name(), e);
      }
      walks.put(model.name(), walk);
    }
    return walk;
  }

  private TlcSpec.Walk walked(String model) throws IOException, TlcException {
    TlcSpec spec = ModelRun.spec(manifest, manifest.model(model));
    if (KEPT.isEmpty()) {
      return spec.walk();
    }
    String inputs = Inputs.hash(new Check.OfGraph(manifest, manifest.model(model)));
    Path file = Path.of(KEPT).resolve(manifest.protocol() + "-" + model + "-" + inputs);
    TlcSpec.Walk known = KNOWN.get(file);
    if (known == null) {
      known = spec.walkKeptIn(file);
      KNOWN.put(file, known);
    }
    return known;
  }

  /** Large graphs are added until the coverage is complete. */
  private void coverage(Deque<Check.OfGraph> leftOut)
      throws IOException, TlcException, CheckFailedException {
    while (!leftOut.isEmpty()
        && !Coverage.ofGraphs(manifest, graphs.values()).faults(manifest).isEmpty()) {
      same(leftOut.remove());
    }
    for (Check.OfGraph check : leftOut) {
      StoredResults.of(check, this);
      Sampling.report("the code was not compared with " + Repetitions.id(check));
    }
    Specs.covers(manifest, Coverage.ofGraphs(manifest, graphs.values()));
  }
}

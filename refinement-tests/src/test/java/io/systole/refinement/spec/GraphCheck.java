package io.systole.refinement.spec;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.systole.conformance.tlc.TlcException;
import io.systole.refinement.alphabet.AlphabetComposition;
import io.systole.refinement.alphabet.AlphabetComposition.Subject;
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
import io.systole.refinement.tlc.StateGraph;
import io.systole.refinement.tlc.TlcSpec;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.function.Executable;

/**
 * Compares the code's graphs with those of a specification, one test per model. Further tests check
 * the coverage of their edges, and that the comparison finds a dropped guard. The code is always
 * explored. TLC walks a model only if the stored results are unused, or if the digests differ.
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

  /** These tests read the compositions that the tests of all graphs have made. */
  private final List<DynamicTest> further = new ArrayList<>();

  private GraphCheck(Manifest manifest, BiFunction<String, Bounds, Composition<?>> code) {
    this.manifest = manifest;
    this.code = code;
  }

  /**
   * The check of a protocol.
   *
   * @param code the machines within the bounds of a model
   */
  public static GraphCheck of(String protocol, Function<Bounds, Composition<?>> code) {
    return of(protocol, (_, bounds) -> code.apply(bounds));
  }

  /**
   * The same for machines whose configuration is not in the bounds.
   *
   * @param code the machines of a model by its name, within its bounds
   */
  public static GraphCheck of(String protocol, BiFunction<String, Bounds, Composition<?>> code) {
    return new GraphCheck(Specs.manifest(protocol), code);
  }

  /**
   * The same for one machine on the alphabets of its models.
   *
   * @param kinds sealed types of events and effects; each of their records has to occur
   */
  public static GraphCheck onAlphabets(
      String protocol, Function<Bounds, Subject<?, ?, ?>> code, Class<?>... kinds) {
    List<AlphabetComposition> models = new ArrayList<>();
    GraphCheck check =
        of(
            protocol,
            (model, bounds) -> {
              models.add(
                  SpecValues.read(
                      protocol, model, spec -> new AlphabetComposition(code.apply(bounds), spec)));
              return models.getLast();
            });
    check.further.add(
        check.test(
            "each event and effect occurs",
            () -> {
              for (Class<?> sealed : kinds) {
                assertEquals(List.of(), AlphabetComposition.unused(sealed, models));
              }
            }));
    return check;
  }

  /** Tests that the code has the graph with the fewest edges. */
  Stream<DynamicTest> smallestGraph() {
    return Specs.checks(manifest, Check.OfGraph.class).stream()
        .min(Comparator.comparingLong(this::edges))
        .map(this::graphTest)
        .stream();
  }

  /**
   * Tests that the code has all graphs, and that together they take every action and every guard. A
   * test of changed code leaves out the large graphs and the coverage.
   */
  Stream<DynamicTest> allGraphs() {
    List<DynamicTest> tests = new ArrayList<>();
    for (Check.OfGraph model : Specs.checks(manifest, Check.OfGraph.class)) {
      if (KEPT.isEmpty() || edges(model) <= MANY_EDGES) {
        tests.add(graphTest(model));
      }
    }
    if (Specs.wantsAll() && KEPT.isEmpty()) {
      tests.add(
          test(
              "coverage",
              () -> Specs.covers(manifest, Coverage.ofGraphs(manifest, graphs.values()))));
      for (Check guard : Specs.checks(manifest, Check.OfGuard.class)) {
        tests.add(test(guard.name(), () -> StoredResults.of(guard, this)));
      }
      tests.addAll(further);
    }
    return tests.stream();
  }

  private long edges(Check.OfGraph check) {
    return manifest.graphs().getOrDefault(check.model().name(), 0L);
  }

  private DynamicTest graphTest(Check.OfGraph check) {
    return test(check.model().name(), () -> same(check));
  }

  private DynamicTest test(String name, Executable body) {
    return DynamicTest.dynamicTest(manifest.protocol() + ", " + name, body);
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
}

package io.systole.refinement.spec;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.Multiset;
import io.systole.conformance.TracedStepKind;
import io.systole.refinement.checked.Check;
import io.systole.refinement.checked.Checks;
import io.systole.refinement.checked.Result;
import io.systole.refinement.checked.TlcGraphs;
import io.systole.refinement.manifest.Coverage;
import io.systole.refinement.manifest.CoverageReport;
import io.systole.refinement.manifest.Manifest;
import io.systole.refinement.manifest.Model;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;

/** The folder of the specifications, and tests that run side by side. */
public final class Specs {

  public static final Path FOLDER = Path.of("..", "spec");

  /** {@code -Dsystole.mutant=TEXT} tries only the mutants whose names have the text. */
  static final String MUTANT = System.getProperty("systole.mutant", "");

  private static final Path REPORTS = Path.of("target", "coverage");

  private Specs() {}

  /** All protocols, or those that {@code -Dsystole.protocol} names, with commas between them. */
  static List<Manifest> manifests() throws IOException {
    List<String> only =
        Splitter.on(',').omitEmptyStrings().splitToList(System.getProperty("systole.protocol", ""));
    return only.isEmpty() ? Manifest.all(FOLDER) : only.stream().map(Specs::manifest).toList();
  }

  /** The checks of one kind that this run has. */
  static <C extends Check> List<C> checks(Manifest manifest, Class<C> kind) {
    try {
      return Checks.of(manifest).stream()
          .filter(kind::isInstance)
          .filter(check -> check.models().stream().map(Model::name).allMatch(Specs::wants))
          .map(kind::cast)
          .toList();
    } catch (IOException e) {
      throw new UncheckedIOException("could not read " + manifest.folder(), e);
    }
  }

  /** Whether a model is wanted: all are, or the one that {@code -Dsystole.model} names. */
  private static boolean wants(String model) {
    String only = System.getProperty("systole.model", "");
    return only.isEmpty() || model.equals(only);
  }

  static boolean wantsAll() {
    return System.getProperty("systole.model", "").isEmpty();
  }

  public static Manifest manifest(String protocol) {
    try {
      return Manifest.read(FOLDER.resolve(protocol));
    } catch (IOException e) {
      throw new UncheckedIOException("no manifest of " + protocol, e);
    }
  }

  /**
   * Adds to the report of all protocols, and fails on what is missing without a reason. Where the
   * code was changed to try the tests, its coverage is ignored.
   */
  static void covers(Manifest manifest, Coverage coverage) throws IOException {
    if (!GraphCheck.KEPT.isEmpty()) {
      return;
    }
    new CoverageReport(REPORTS, FOLDER).add(coverage);
    assertEquals(ImmutableList.of(), coverage.faults(manifest), manifest::protocol);
  }

  /** The same for steps of traces that are as the specification has them. */
  public static void traced(String protocol, Multiset<TracedStepKind> steps) throws IOException {
    Manifest manifest = manifest(protocol);
    covers(manifest, Coverage.ofTraces(manifest, steps));
  }

  /** A test for each check. TLC runs on as many threads as there are processors. */
  static Stream<DynamicTest> sideBySide(List<? extends Check> checks) {
    ExecutorService threads =
        Executors.newFixedThreadPool(Runtime.getRuntime().availableProcessors());
    List<DynamicTest> tests = new ArrayList<>();
    for (Check check : checks) {
      Future<Result> result =
          threads.submit(() -> StoredResults.of(check, new TlcGraphs(check.manifest())));
      tests.add(DynamicTest.dynamicTest(StoredResults.id(check), () -> await(result)));
    }
    threads.shutdown();
    return tests.stream();
  }

  private static void await(Future<Result> future) throws InterruptedException {
    try {
      future.get();
    } catch (ExecutionException e) {
      throw new AssertionError(e.getCause());
    }
  }
}

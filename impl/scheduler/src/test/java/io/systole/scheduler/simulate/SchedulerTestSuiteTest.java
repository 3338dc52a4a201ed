package io.systole.scheduler.simulate;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertIterableEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.google.common.base.CharMatcher;
import com.google.common.base.Splitter;
import com.google.common.base.Suppliers;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.LinkedHashMultimap;
import com.google.common.collect.Lists;
import com.google.common.collect.SetMultimap;
import com.google.common.io.Resources;
import io.systole.testing.cibs.Suites;
import io.systole.xml.Xml;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/**
 * Pacemaker's own regression suite, where it is present: {@code cts-scheduler} in the folder that
 * SYSTOLE_SUITES names, by default {@code ../shared} from the checkout. A case that has passed once
 * (see {@code passing-graph.txt} and the like) must pass for ever.
 *
 * <p>{@code -Dsystole.cts.write=true} writes the lists anew.
 */
@Tag("slow")
class SchedulerTestSuiteTest {

  private static final long CLOCK = 1_790_000_000L;
  private static final Pattern STEP = Pattern.compile("^\\s*\\w+:\\s+(?=\\S+ allocation score)");

  /** The kinds of result of a case, each with its own folder and list. */
  private enum Kind {
    GRAPH("exp", "graph"),
    SUMMARY("summary", "summary"),
    SCORES("scores", "scores"),
    DOT("dot", "dot");

    private final String extension;
    private final String list;

    Kind(String extension, String list) {
      this.extension = extension;
      this.list = "passing-" + list + ".txt";
    }

    /** The lines that must be equal, as the suite has it. */
    private List<String> lines(String text) throws Exception {
      return switch (this) {
        case GRAPH -> GraphText.lines(Xml.parse(text));
        case SUMMARY -> text.lines().map(Kind::bare).filter(l -> !l.isEmpty()).toList();
        case SCORES ->
            text.lines().map(Kind::withoutStep).filter(l -> !l.isEmpty()).sorted().toList();
        case DOT -> text.lines().map(Kind::bare).distinct().sorted().toList();
      };
    }

    private static String bare(String line) {
      return CharMatcher.whitespace().removeFrom(line);
    }

    /** The step of the assignment at which a score is printed has another name in each version. */
    private static String withoutStep(String line) {
      return bare(STEP.matcher(line).replaceFirst(""));
    }
  }

  private static Path folder() {
    return Suites.path("cts-scheduler");
  }

  private static final int CASES_PER_PART = 12;

  /** Kept for a mutation run, which repeats the parts thousands of times in one process. */
  private static final Map<Path, List<String>> WANTED = new ConcurrentHashMap<>();

  private static final Supplier<List<List<SchedulerTestSuite.Case>>> PARTS =
      Suppliers.memoize(SchedulerTestSuiteTest::parts);
  private static final Supplier<SetMultimap<Kind, String>> PASSING =
      Suppliers.memoize(SchedulerTestSuiteTest::passing);

  @BeforeAll
  static void isPresent() {
    assumeTrue(
        Files.isRegularFile(folder().resolve("manifest.tsv")),
        () -> "there is no " + folder() + "; see ci/suites");
  }

  /** In parts, small cases first, so that a mutation run stops early. */
  @TestFactory
  Stream<DynamicTest> whatPassedStillPasses() {
    return PARTS.get().stream()
        .map(part -> DynamicTest.dynamicTest("from " + part.getFirst().name(), () -> check(part)));
  }

  private static void check(List<SchedulerTestSuite.Case> part) throws Exception {
    SchedulerTestSuite suite = new SchedulerTestSuite(folder(), CLOCK);
    for (SchedulerTestSuite.Case one : part) {
      SchedulerTestSuite.Results results = suite.results(one);
      for (Kind kind : Kind.values()) {
        if (PASSING.get().containsEntry(kind, one.name())) {
          assertIterableEquals(
              wanted(folder(), one, kind), actual(results, kind), kind + " " + one.name());
        }
      }
    }
  }

  /** A folder beside the suite can have cases that its copy lacks. All of them have to pass. */
  @Test
  void furtherCasesPass() throws Exception {
    Path more = folder().resolveSibling("cts-scheduler-more");
    assumeTrue(Files.isDirectory(more), () -> "there is no " + more);
    SchedulerTestSuite suite = new SchedulerTestSuite(more, CLOCK);
    for (SchedulerTestSuite.Case one : suite.cases()) {
      SchedulerTestSuite.Results results = suite.results(one);
      for (Kind kind : Kind.values()) {
        assertIterableEquals(
            wanted(more, one, kind), actual(results, kind), kind + " " + one.name());
      }
    }
  }

  @Test
  void whatPassedIsStillInTheSuite() {
    Set<String> missing = new TreeSet<>(PASSING.get().values());
    PARTS.get().forEach(part -> part.forEach(one -> missing.remove(one.name())));
    assertEquals(Set.of(), missing);
  }

  /** Only a run that asks for new lists has this test. */
  @TestFactory
  Stream<DynamicTest> theListsAreWrittenAndNoneShrinks() {
    return Boolean.getBoolean("systole.cts.write")
        ? Stream.of(DynamicTest.dynamicTest("write", SchedulerTestSuiteTest::writeLists))
        : Stream.empty();
  }

  private static void writeLists() throws Exception {
    SetMultimap<Kind, String> passing = LinkedHashMultimap.create();
    SchedulerTestSuite suite = new SchedulerTestSuite(folder(), CLOCK);
    for (SchedulerTestSuite.Case one : suite.cases()) {
      SchedulerTestSuite.Results results = suite.results(one);
      for (Kind kind : Kind.values()) {
        if (wanted(folder(), one, kind).equals(actual(results, kind))) {
          passing.put(kind, one.name());
        }
      }
    }
    write(passing);
    System.out.println("of " + suite.cases().size() + " cases pass " + passing.keys());
    assertTrue(passing.entries().containsAll(PASSING.get().entries()));
  }

  private static List<List<SchedulerTestSuite.Case>> parts() {
    Path inputs = folder().resolve("xml");
    Comparator<SchedulerTestSuite.Case> bySize =
        Comparator.comparingLong(one -> inputs.resolve(one.name() + ".xml").toFile().length());
    try {
      return Lists.partition(
          ImmutableList.sortedCopyOf(bySize, new SchedulerTestSuite(folder(), CLOCK).cases()),
          CASES_PER_PART);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static SetMultimap<Kind, String> passing() {
    SetMultimap<Kind, String> passing = LinkedHashMultimap.create();
    try {
      for (Kind kind : Kind.values()) {
        passing.putAll(kind, names(kind));
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return passing;
  }

  private static List<String> names(Kind kind) throws IOException {
    return Splitter.on('\n')
        .omitEmptyStrings()
        .splitToList(Resources.toString(Resources.getResource(kind.list), StandardCharsets.UTF_8));
  }

  private static void write(SetMultimap<Kind, String> passing) throws IOException {
    for (Kind kind : Kind.values()) {
      List<String> names = passing.get(kind).stream().sorted().toList();
      Path list = Path.of("src/test/resources").resolve(kind.list);
      Files.writeString(list, String.join("\n", names) + "\n");
    }
  }

  private static List<String> wanted(Path suite, SchedulerTestSuite.Case one, Kind kind)
      throws Exception {
    Path file = suite.resolve(kind.extension).resolve(one.name() + "." + kind.extension);
    List<String> lines = WANTED.get(file);
    if (lines == null) {
      lines = kind.lines(Files.readString(file));
      WANTED.put(file, lines);
    }
    return lines;
  }

  private static List<String> actual(SchedulerTestSuite.Results results, Kind kind)
      throws Exception {
    return kind.lines(
        switch (kind) {
          case GRAPH -> results.graph();
          case SUMMARY -> results.summary();
          case SCORES -> results.scores();
          case DOT -> results.dot();
        });
  }
}

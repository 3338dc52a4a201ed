package io.systole.scheduler.state;

import static io.systole.testing.cibs.Resources.primitive;
import static io.systole.testing.cibs.Resources.watched;
import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.cib.graph.TransitionKey;
import io.systole.scheduler.CachingPlanner;
import io.systole.scheduler.GraphWords;
import io.systole.scheduler.Plan;
import io.systole.testing.cibs.CibBuilder;
import io.systole.xml.Element;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The DC's plans do not depend on the clocks, which are drawn from 1970 to 2200. */
class WrongClocksTest {

  private static final long YEAR_2200 = 7_258_118_400L;

  private final CachingPlanner planner = new CachingPlanner();
  private Random random = new Random(0);

  static LongStream seeds() {
    return LongStream.range(0, 12);
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void theTargetOfABrokenMigrationIsStopped(long seed) {
    random = new Random(seed);
    Element cib =
        CibBuilder.nodes("a", "b")
            .resources(primitive("vm", "allow-migrate=true"))
            .ran("a", "vm", "start=0@" + date() + " migrate_to:a>b=1@" + date())
            .ran("b", "vm", "monitor=7@" + date())
            .build();
    assertTrue(work(cib, 0).contains("vm_stop_0 b"), () -> work(cib, 0).toString());
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void aFailedStopHasItsNodeFenced(long seed) {
    random = new Random(seed);
    long failed = date();
    Element cib =
        counted("stop_0", "INFINITY", failed)
            .fencing()
            .ran("a", "db", "start=0@" + failed + " stop=1@" + failed + "!")
            .build();
    assertTrue(requireNonNull(live(cib, 0).cluster().node("a")).unclean());
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void aFailureCountsForItsTimeoutAndNoLonger(long seed) {
    random = new Random(seed);
    long failed = date();
    CibBuilder cib =
        counted("start_0", "INFINITY", failed).ran("a", "db", "start=1@" + failed + "!");
    assertTrue(counts(cib.build(), 1000));
    Element stopped = cib.ran("a", "db", "stop=0@" + date()).build();
    assertTrue(counts(stopped, 1060));
    assertFalse(counts(stopped, 1061));
  }

  @Test
  void aNewDcTakesTheAgeOfARecoveredFailureFromItsDate() {
    Element cib =
        counted("start_0", "INFINITY", 500).ran("a", "db", "start=1@500! stop=0@501").build();
    Plan first = planner.planLive(cib, 550, Duration.ZERO);
    assertEquals("561", first.graph().toXml().attribute("recheck-by", ""));
    assertTrue(counts(cib, 10));
    assertFalse(counts(cib, 11));
  }

  @Test
  void aSecondFailureWithTheSameDateBeginsAnew() {
    CibBuilder first = counted("start_0", "1", 500).ran("a", "db", "start=1@500!");
    assertTrue(counts(first.build(), 0));
    CibBuilder second = counted("start_0", "2", 500).ran("a", "db", "stop=0@500 start=1@500!");
    assertTrue(counts(second.build(), 100));
  }

  private long date() {
    return 10 + random.nextLong(YEAR_2200);
  }

  private static CibBuilder counted(String operation, String count, long date) {
    return CibBuilder.nodes("a", "b")
        .resources(watched("db", "failure-timeout=60s"))
        .status("a", "fail-count-db#" + operation, count)
        .status("a", "last-failure-db#" + operation, Long.toString(date));
  }

  private boolean counts(Element cib, long elapsedSeconds) {
    ClusterState cluster = live(cib, elapsedSeconds).cluster();
    return cluster
            .failCounts()
            .effective(requireNonNull(cluster.resource("db")), requireNonNull(cluster.node("a")))
        > 0;
  }

  private List<String> work(Element cib, long elapsedSeconds) {
    return new GraphWords(live(cib, elapsedSeconds).graph()).work();
  }

  /** The DC's clock jumps before each plan. */
  private Plan live(Element cib, long elapsedSeconds) {
    return planner.planLive(withEpochs(cib), date(), Duration.ofSeconds(elapsedSeconds));
  }

  private static Element withEpochs(Element element) {
    return element.is("lrm_rsc_op")
        ? element.with(
            "transition-key",
            element
                .attribute("transition-key", "")
                .replaceFirst("[^:]+$", TransitionKey.uuid("x", 3)))
        : element.withChildren(
            element.children().stream().map(WrongClocksTest::withEpochs).toList());
  }
}

package io.systole.scheduler.underway;

import static io.systole.testing.cibs.Constraints.at;
import static io.systole.testing.cibs.Resources.cloned;
import static io.systole.testing.cibs.Resources.monitored;
import static io.systole.testing.cibs.Resources.primitive;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.systole.testing.cibs.CibBuilder;
import io.systole.xml.Element;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The recovery from a failure whose {@code failure-timeout} has passed already. */
class ExpiredFailureTest {
  private static final long OLD = PlayedCluster.NOW - 1000;
  private static final String RESOURCE = primitive("a", "failure-timeout=60s");

  @ParameterizedTest
  @CsvSource({"1,restart", "9,restart", "9,stop", "2,demote", "6,demote"})
  void aPrimaryHasTheSameRecoveryAfterANewPlan(int rc, String onFail) {
    Element cib =
        CibBuilder.nodes("n1")
            .resources(
                cloned(
                    "c",
                    monitored(RESOURCE, "interval=10s", "role=Promoted", "on-fail=" + onFail),
                    "promotable=true"))
            .status("n1", "master-a", "9")
            .status("n1", "fail-count-a#monitor_10000", "1")
            .status("n1", "last-failure-a#monitor_10000", Long.toString(OLD))
            .ran("n1", "a", "start=0@" + OLD + " promote=0@" + OLD + " " + failure(rc))
            .build();
    for (PlanLaws.Schedule schedule : PlanLaws.Schedule.values()) {
      assertEquals(List.of(), PlanLaws.breaches(cib, schedule, Integer.MAX_VALUE));
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {2, 5})
  void aHardErrorWithoutAFailCountMovesNothing(int rc) {
    PlayedCluster cluster =
        new PlayedCluster(
            CibBuilder.nodes("n1", "n2")
                .resources(monitored(RESOURCE, "interval=10s"))
                .constraints(at("a", "n1", "50"))
                .ran("n2", "a", "monitor=7")
                .ran("n1", "a", "start=0@" + OLD + " " + failure(rc))
                .build());
    assertEquals(List.of("a stop n1", "a start n1"), calls(cluster));
  }

  @ParameterizedTest
  @CsvSource({"6,restart", "1,stop", "1,standby"})
  void theHealthyInstancesOfACloneKeepRunning(int rc, String onFail) {
    PlayedCluster cluster =
        new PlayedCluster(
            CibBuilder.nodes("n1", "n2")
                .resources(cloned("c", monitored(RESOURCE, "interval=10s", "on-fail=" + onFail)))
                .ran("n2", "a", "start=0")
                .ran("n1", "a", "start=0@" + OLD + " " + failure(rc))
                .build());
    assertEquals(List.of("a stop n1", "a start n1"), calls(cluster));
  }

  private static List<String> calls(PlayedCluster cluster) {
    while (!cluster.steps().isEmpty()) {
      cluster.steps().getFirst().run();
    }
    return cluster.log().stream()
        .filter(PlayedCluster.Event::ends)
        .map(one -> one.order().name())
        .toList();
  }

  private static String failure(int rc) {
    return "monitor/10000=" + rc + "@" + OLD + "!";
  }
}

package io.systole.scheduler.underway;

import static io.systole.testing.cibs.Constraints.at;
import static io.systole.testing.cibs.Constraints.ban;
import static io.systole.testing.cibs.Resources.cloned;
import static io.systole.testing.cibs.Resources.group;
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
    assertEquals(List.of("a stop n1", "a start n1"), cluster.finish());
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
    assertEquals(List.of("a stop n1", "a start n1"), cluster.finish());
  }

  @ParameterizedTest
  @CsvSource({"6,restart", "1,stop"})
  void aFailureOnALostNodeStopsNoHealthyInstance(int rc, String onFail) {
    Element cib =
        CibBuilder.nodes("n1", "n2")
            .fencing()
            .resources(cloned("c", monitored(RESOURCE, "interval=10s", "on-fail=" + onFail)))
            .ran("n1", "a", "start=0")
            .ran("n2", "a", "start=0@" + OLD + " " + failure(rc))
            .lost("n2")
            .build();
    assertEquals(List.of("dev start n1"), new PlayedCluster(cib).finish());
  }

  @ParameterizedTest
  @CsvSource({"6,restart", "1,stop"})
  void aFailureInAMigratingGuestStopsNoHealthyInstance(int rc, String onFail) {
    Element cib =
        CibBuilder.nodes("n1", "n2")
            .resources(primitive("vm", "allow-migrate=true", "remote-node=r"))
            .resources(cloned("c", monitored(RESOURCE, "interval=10s", "on-fail=" + onFail)))
            .constraints(at("vm", "n2"), ban("c", "n1"))
            .ran("n1", "vm", "start=0")
            .ran("n2", "vm", "monitor=7")
            .connected("n1", "r", "start=0")
            .ran("n1", "a", "monitor=7")
            .ran("n2", "a", "start=0")
            .ran("r", "a", "start=0@" + OLD + " " + failure(rc))
            .build();
    for (PlanLaws.Schedule schedule : PlanLaws.Schedule.values()) {
      assertEquals(List.of(), PlanLaws.breaches(cib, schedule, Integer.MAX_VALUE));
    }
  }

  @ParameterizedTest
  @CsvSource({"n1,n2,true", "n2,n1,true", "n1,n2,false", "n2,n1,false"})
  void aFailedPrimaryLosesATieWithAHealthyOne(String healthy, String failed, boolean grouped) {
    String member = monitored(RESOURCE, "interval=10s", "role=Promoted");
    CibBuilder cib =
        CibBuilder.nodes("n1", "n2")
            .resources(
                cloned(
                    "c", grouped ? group("g", member, primitive("b")) : member, "promotable=true"))
            .ran(healthy, "a", "start=0 promote=0")
            .ran(failed, "a", "start=0@" + OLD + " promote=0@" + OLD + " " + failure(9));
    if (grouped) {
      cib.ran(healthy, "b", "start=0").ran(failed, "b", "start=0 promote=0");
    }
    for (String node : List.of(healthy, failed)) {
      cib.status(node, "master-a", "10").status(node, "master-b", "10");
    }
    assertEquals(
        grouped ? List.of("b promote " + healthy) : List.of(),
        new PlayedCluster(cib.build())
            .finish().stream()
                .filter(call -> call.endsWith(healthy) || call.contains("promote"))
                .toList());
  }

  private static String failure(int rc) {
    return "monitor/10000=" + rc + "@" + OLD + "!";
  }
}

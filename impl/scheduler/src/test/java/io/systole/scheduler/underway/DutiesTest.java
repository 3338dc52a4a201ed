package io.systole.scheduler.underway;

import static io.systole.testing.cibs.Constraints.at;
import static io.systole.testing.cibs.Constraints.order;
import static io.systole.testing.cibs.Resources.cloned;
import static io.systole.testing.cibs.Resources.group;
import static io.systole.testing.cibs.Resources.monitored;
import static io.systole.testing.cibs.Resources.primitive;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.Iterables;
import io.systole.cib.graph.LedgerXmlNames;
import io.systole.cib.history.Duty;
import io.systole.cib.history.DutySection;
import io.systole.cib.history.ResourceHistoryElements;
import io.systole.kernel.NodeName;
import io.systole.kernel.Task;
import io.systole.scheduler.LivePlan;
import io.systole.scheduler.Plans;
import io.systole.scheduler.state.ClusterState;
import io.systole.scheduler.state.Origin;
import io.systole.testing.cibs.CibBuilder;
import io.systole.xml.Element;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Recoveries that are planned anew halfway, with a cause and without one. */
class DutiesTest {
  private final CibBuilder cib = CibBuilder.nodes("n1", "n2");

  @Test
  void aFailedResourceRestartsWhereItsStickinessHeldIt() {
    cib.resources(primitive("db", "resource-stickiness=100")).constraints(at("db", "n1", "50"));
    cib.ran("n1", "db", "monitor=7").ran("n2", "db", "start=0 monitor/10000=7!");
    assertEquals("[db stop n2, db start n2]", finished(after("db stop n2").replanned()));
  }

  @Test
  void aNewPreferenceIsACause() {
    cib.resources(primitive("db", "resource-stickiness=100"));
    cib.ran("n1", "db", "monitor=7").ran("n2", "db", "start=0 monitor/10000=7!");
    PlayedCluster cluster = after("db stop n2");
    cib.constraints(at("db", "n1", "50"));
    assertEquals("[db stop n2, db start n1]", finished(cluster.configured(cib.build())));
  }

  @Test
  void aChangeOfAnotherServiceIsNoCause() {
    cib.resources(primitive("db", "resource-stickiness=100")).constraints(at("db", "n1", "50"));
    cib.ran("n1", "db", "monitor=7").ran("n2", "db", "start=0 monitor/10000=7!");
    PlayedCluster cluster = after("db stop n2");
    cib.resources(primitive("web", "target-role=Stopped")).attribute("n1", "rack", "7");
    assertEquals("[db stop n2, db start n2]", finished(cluster.configured(cib.build())));
  }

  @Test
  void aChangeThatIsTakenBackRestartsNothingMore() {
    cib.resources(group("g", primitive("fs"), primitive("db"), primitive("app")))
        .to(Plans::running);
    Element before = cib.build();
    cib.parameter("fs", "device=b");
    assertEquals("[app stop n1, app start n1]", finished(after("app stop n1").configured(before)));
  }

  @Test
  void allCopiesStopAlthoughOnlyOneIsLeft() {
    cib.resources(primitive("db")).ran("n1", "db", "start=0").ran("n2", "db", "start=0");
    cib.constraints(at("db", "n2", "50"));
    assertEquals(
        "[db stop n1, db stop n2, db start n2]", finished(after("db stop n1").replanned()));
  }

  @Test
  void aRestartWithoutQuorumIsFinished() {
    cib.withoutQuorum("freeze").resources(primitive("db"));
    cib.ran("n1", "db", "start=0 monitor/10000=7!").ran("n2", "db", "monitor=7");
    assertEquals("[db stop n1, db start n1]", finished(after("db stop n1").replanned()));
  }

  @Test
  void theSurvivorLearnsOfAFencingThatHasOvertakenTheNotifications() {
    cib.fencing()
        .resources(cloned("dbs", primitive("db"), "notify=true"))
        .to(Plans::running)
        .lost("n2");
    PlayedCluster cluster = new PlayedCluster(cib.build());
    cluster.fence();
    assertEquals(
        List.of("db pre-stop n1 [n2]", "db post-stop n1 [n2]"),
        ended(cluster.replanned()).stream()
            .filter(one -> one.intent().call().is(Task.NOTIFY))
            .map(one -> one.text().replaceFirst(" \\w+$", ""))
            .toList());
  }

  @Test
  void aNewPlanWithoutACauseKeepsTheStoredDutiesUntilTheEnd() {
    cib.resources(primitive("db"), primitive("app")).constraints(order("db", "app"));
    PlayedCluster cluster = after("db start n1");
    PlayedCluster again = cluster.replanned();
    assertFalse(DutySection.read(status(cluster)).isEmpty());
    assertEquals(DutySection.read(status(cluster)), DutySection.read(status(again)));
    finished(again);
    assertTrue(DutySection.read(status(again)).isEmpty());
  }

  @Test
  void aLaterMemberIsDemotedBeforeAnEarlierOneIsPromotedAgain() {
    String first = monitored(primitive("a"), "interval=9s", "role=Promoted", "on-fail=demote");
    cib.resources(cloned("c", group("g", first, primitive("b")), "promotable=true", "clone-max=1"));
    cib.status("n1", "master-a", "10").ran("n2", "a", "monitor=7").ran("n2", "b", "monitor=7");
    cib.ran("n1", "a", "promote=0 monitor/9000=9!").ran("n1", "b", "promote=0");
    assertEquals(
        "[b demote n1, a demote n1, a promote n1, b promote n1]",
        finished(new PlayedCluster(cib.build())));
  }

  @Test
  void aDemotionForARestartWaitsForTheProbeThatMayMakeItNeedless() {
    cib.resources(
        cloned("c", group("g", primitive("a"), primitive("b")), "promotable=true", "clone-max=1"));
    cib.status("n1", "master-b", "10").ran("n2", "a", "monitor=7").ran("n2", "b", "monitor=7");
    PlayedCluster cluster = new PlayedCluster(cib.ran("n1", "b", "promote=0").build());
    while (cluster.beginnings() > 0) {
      cluster.steps().getFirst().run();
    }
    assertEquals(List.of(), cluster.log());
  }

  @Test
  void aStartIsOwedAlthoughTheStopHasTakenTheStickinessThatOutweighedAScore() {
    cib.resources(primitive("db", "resource-stickiness=100"))
        .constraints(at("db", "n1", "-INFINITY"), at("db", "n2", "-50"));
    cib.ran("n1", "db", "monitor=7").ran("n2", "db", "start=0 monitor/10000=7!");
    assertEquals("[db stop n2, db start n2]", finished(after("db stop n2").replanned()));
  }

  @Test
  void noInstanceStartsBesideOneWhoseStopHasFailed() {
    cib.resources(cloned("dbs", primitive("db")));
    cib.ran("n1", "db", "start=0 stop=1!").ran("n2", "db", "monitor=7");
    assertEquals("[db start n2]", finished(new PlayedCluster(cib.build())));
  }

  @Test
  void noMemberIsPromotedWhileTheDemotionOfAHalfPromotedGroupIsBlocked() {
    cib.resources(
        cloned("c", group("g", primitive("a"), primitive("b")), "promotable=true"),
        primitive("far", "target-role=Stopped"));
    cib.constraints(
        "<rsc_order id='o' first='far' then='b' then-action='demote' symmetrical='false'/>");
    cib.status("n1", "master-a", "10").ran("n1", "a", "promote=0").ran("n1", "b", "start=0");
    cib.ran("n2", "a", "monitor=7").ran("n2", "b", "promote=0").status("n2", "standby", "true");
    PlayedCluster cluster = new PlayedCluster(cib.build());
    assertFalse(
        cluster.graph().stream()
            .anyMatch(one -> one.action().attribute("operation_key", "").matches("b.*_promote_0")));
    assertEquals("[b stop n2, b promote n1]", finished(cluster));
  }

  @Test
  void aFailedDemotionIsNotIgnoredForTheSakeOfItsMonitor() {
    cib.resources(
        cloned(
            "dbs",
            "<primitive id='db' class='ocf' provider='test' type='plain'><operations>"
                + "<op id='o' name='monitor' interval='9s' role='Promoted' on-fail='ignore'/></operations></primitive>",
            "promotable=true"));
    cib.ran("n1", "db", "start=0")
        .ran("n2", "db", "promote=0 demote=1!")
        .status("n1", "master-db", "5");
    String calls = finished(new PlayedCluster(cib.build()));
    assertTrue(calls.matches(".*db stop n2.*db promote n1.*"), calls);
  }

  @Test
  void aResourceStartsWhereTheNextPlanWouldMoveIt() {
    cib.resources(primitive("db"), primitive("web"))
        .constraints(at("db", "n2", "INFINITY"), at("web", "n2", "-INFINITY"))
        .constraints(
            "<rsc_colocation id='c' rsc='web' with-rsc='db' score='INFINITY' influence='false'/>");
    assertEquals("[db start n2]", finished(new PlayedCluster(cib.build())));
  }

  @Test
  void anUnmanagedResourcePassesNoRestartOn() {
    cib.resources(primitive("fs"), primitive("db", "is-managed=false"), primitive("app"))
        .constraints(order("fs", "db"), order("db", "app"), at("fs", "n1"), at("app", "n1"));
    cib.ran("n1", "db", "start=0").ran("n1", "app", "start=0");
    assertEquals("[fs start n1]", finished(new PlayedCluster(cib.build())));
  }

  @Test
  void theTargetOfAFailedMigrationIsStoppedAlthoughItsSourceHasStopped() {
    cib.resources(primitive("vm", "allow-migrate=true")).constraints(at("vm", "n2", "INFINITY"));
    cib.ran("n2", "vm", "monitor=7")
        .ran("n1", "vm", "start=0 migrate_to=1!", "migrate_source=n1", "migrate_target=n2");
    assertEquals(
        "[vm stop n1, vm stop n2, vm start n2]", finished(after("vm stop n1").replanned()));
  }

  @Test
  void aGuestIsFencedAlthoughItsFailedConnectionHasStopped() {
    cib.fencing()
        .resources(primitive("vm", "remote-node=g"), primitive("db"))
        .constraints(at("db", "g", "INFINITY"), at("vm", "n1"));
    cib.ran("n1", "vm", "start=0")
        .connected("n1", "g", "start=0 monitor/30000=1!")
        .ran("g", "db", "start=0");
    assertEquals(
        List.of("g stop n1", "vm stop n1", "vm start n1", "g start n1", "db start g"),
        withoutDevice(ended(after("g stop n1").replanned())));
  }

  @Test
  void anEmptyGuestIsFencedAlsoAfterACause() {
    PlayedCluster cluster = afterTheStopOfAFailedConnection(primitive("vm", "remote-node=g"));
    cib.constraints(at("vm", "n2", "1"));
    assertEquals(
        List.of("g stop n1", "vm stop n1", "vm start n1", "g start n1"),
        withoutDevice(ended(cluster.configured(cib.build()))));
  }

  @Test
  void aGuestThatIsConnectedAgainIsOwedNoFencing() {
    PlayedCluster cluster =
        afterTheStopOfAFailedConnection(
            primitive("vm"),
            "<primitive id='g' class='ocf' provider='pacemaker' type='remote'>"
                + "<meta_attributes id='g-meta'><nvpair id='g-vm' name='container' value='vm'/>"
                + "</meta_attributes></primitive>");
    PlayedCluster held = cluster.configured(cib.set("vm", "is-managed=false").build());
    assertEquals(List.of("g stop n1", "g start n1"), withoutDevice(ended(held)));
    assertEquals(List.of(), DutySection.read(held.cib().child("status").orElseThrow()));
  }

  private PlayedCluster afterTheStopOfAFailedConnection(String... resources) {
    cib.fencing().resources(resources).constraints(at("vm", "n1"));
    cib.ran("n1", "vm", "start=0").connected("n1", "g", "start=0 monitor/30000=1!");
    return after("g stop n1");
  }

  private static List<String> withoutDevice(List<Ordered> calls) {
    return calls.stream().map(Ordered::name).filter(one -> !one.startsWith("dev ")).toList();
  }

  @Test
  void aRestartThatIsOwedAfterARunningStartOutlastsThatStart() {
    cib.resources(primitive("fs"), primitive("db"))
        .constraints(order("fs", "db"), at("fs", "n1"), at("db", "n1"));
    cib.ran("n1", "fs", "start=0")
        .ran("n1", "db", "monitor=7")
        .ran("n2", "fs", "monitor=7")
        .ran("n2", "db", "monitor=7");
    PlayedCluster starting = new PlayedCluster(cib.build());
    starting.steps().getFirst().run();
    PlayedCluster changed = starting.configured(cib.parameter("fs", "device=b").build());
    changed.steps().getFirst().run();
    List<Duty> open =
        LivePlan.of(changed.cib(), read -> ClusterState.read(read, 0, Origin.LIVE))
            .preferences()
            .duties()
            .open();
    assertTrue(open.stream().anyMatch(one -> one.id().equals("db_stop_n1")), open::toString);
  }

  @Test
  void noReviewFollowsAReview() {
    cib.resources(primitive("db"));
    Duty review = new Duty("db", new NodeName("n1"), Duty.Kind.REVIEW, "", "");
    assertTrue(asksForReview(cib.build()));
    assertFalse(
        asksForReview(
            ResourceHistoryElements.changed(
                cib.build(), "status", status -> DutySection.with(status, List.of(review)))));
  }

  private static boolean asksForReview(Element cib) {
    return new PlayedCluster(cib)
        .graph().stream().anyMatch(one -> one.action().has(LedgerXmlNames.REPLANS));
  }

  /** The cluster when this call has ended, and no other with an effect has begun. */
  private PlayedCluster after(String call) {
    PlayedCluster cluster = new PlayedCluster(cib.build());
    cluster.runThrough(call);
    return cluster;
  }

  private static String finished(PlayedCluster cluster) {
    return ended(cluster).stream().map(Ordered::name).toList().toString();
  }

  private static List<Ordered> ended(PlayedCluster cluster) {
    while (!cluster.steps().isEmpty()) {
      cluster.steps().getFirst().run();
    }
    assertFalse(cluster.isStuck());
    return cluster.log().stream()
        .filter(PlayedCluster.Event::ends)
        .map(PlayedCluster.Event::order)
        .toList();
  }

  private static Element status(PlayedCluster cluster) {
    return cluster.cib().child("status").orElseThrow();
  }

  @Test
  void anInstanceBesideASurplusOneInMaintenanceIsNotStartedAgain() {
    cib.resources(primitive("fs"), cloned("webs", primitive("web"), "clone-max=1"))
        .constraints(order("fs", "webs"), at("fs", "n1"))
        .attribute("n2", "maintenance", "true");
    cib.ran("n1", "web", "start=0").ran("n2", "web", "start=0").ran("n2", "fs", "monitor=7");
    cib.ran("n1", "fs", "monitor=7");
    assertEquals("[web stop n1, fs start n1]", finished(new PlayedCluster(cib.build())));
    assertEquals(List.of(), PlanLaws.breaches(cib.build(), PlanLaws.Schedule.IN_TURN, 100));
  }

  @Test
  void aChangedMonitorClearsAFailureOnlyAfterItsRecovery() {
    cib.resources(group("g", monitored(primitive("db"), "interval=20s"), primitive("app")))
        .constraints(at("g", "n1"))
        .status("n1", "fail-count-db#monitor_10000", "1");
    cib.ran("n1", "db", "start=0 monitor/10000=1!").ran("n1", "app", "start=0");
    PlayedCluster cluster = new PlayedCluster(cib.build());
    assertEquals("[app stop n1, db stop n1, db start n1, app start n1]", finished(cluster));
    assertFalse(status(cluster).toString().contains("fail-count-db"));
    assertEquals(List.of(), PlanLaws.breaches(cib.build(), PlanLaws.Schedule.DRAWN, 100));
  }

  @Test
  void noInstanceMigratesToANodeWhereAnotherIsStillActive() {
    cib.resources(cloned("dbs", primitive("db", "allow-migrate=true"), "clone-max=2"))
        .attribute("n1", "standby", "true");
    cib.ran("n1", "db", "start=0").ran("n2", "db", "start=1!");
    assertFalse(finished(new PlayedCluster(cib.build())).contains("migrate"));
  }

  @Test
  void aStartThatOnlyAReviewFindsWaitsForNoOtherFamily() {
    cib.resources(
            primitive("slow"),
            primitive("fs"),
            group("g", primitive("a"), primitive("b", "is-managed=false"), primitive("c")))
        .constraints(order("fs", "g"), at("g", "n1"));
    cib.ran("n1", "a", "start=0").ran("n1", "b", "start=0");
    PlayedCluster cluster = new PlayedCluster(cib.build());
    for (int next = 0; next >= 0; ) {
      cluster.steps().get(next).run();
      next =
          cluster.beginnings() > 0
              ? 0
              : Iterables.indexOf(cluster.endable(), one -> !one.name().startsWith("slow start"));
    }
    assertEquals(1, cluster.running().size());
    assertEquals("c start n1", cluster.log().getLast().order().name());
  }
}

package io.systole.scheduler.actions;

import static io.systole.testing.cibs.CibBuilder.nodes;
import static io.systole.testing.cibs.Constraints.at;
import static io.systole.testing.cibs.Constraints.ban;
import static io.systole.testing.cibs.Resources.cloned;
import static io.systole.testing.cibs.Resources.group;
import static io.systole.testing.cibs.Resources.monitored;
import static io.systole.testing.cibs.Resources.primitive;
import static io.systole.testing.cibs.Resources.watched;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.scheduler.GraphWords;
import io.systole.scheduler.Plans;
import io.systole.testing.cibs.CibBuilder;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests which actions recover from a fault, and which resources stay untouched. */
class RecoveryTest {

  @Test
  void aNodeIsNotFencedWhileNothingIsManaged() {
    CibBuilder cib =
        nodes("n").fencing().resources(primitive("a")).to(Plans::running).ran("n", "a", "stop=1");

    assertEquals(List.of(), cib.attribute("n", "maintenance", "true").to(Plans::graph).work());
  }

  @Test
  void amongNodesOfEqualPriorityNoFencingIsDelayed() {
    GraphWords plan =
        nodes("m", "n")
            .fencing()
            .option("priority-fencing-delay", "10s")
            .lost("n")
            .to(Plans::graph);

    assertEquals("0", plan.attribute("stonith-n-reboot n", "CRM_meta_priority_fencing_delay"));
  }

  @ParameterizedTest
  @CsvSource({"true, true", "false, false"})
  void whatCannotStopHoldsUpAShutdownUnlessTheNodeIsMaintained(String maintenance, boolean leaves) {
    GraphWords plan =
        nodes("m", "n")
            .resources(primitive("a"))
            .ran("n", "a", "start=0 stop=1")
            .attribute("n", "maintenance", maintenance)
            .status("n", "shutdown", "1")
            .to(Plans::graph);

    assertEquals(leaves, plan.work().contains("do_shutdown-n n"));
  }

  @Test
  void anUnmanagedResourceIsMonitoredAlthoughItShouldStop() {
    CibBuilder cib = nodes("n").resources(watched("a", "is-managed=false", "target-role=Stopped"));

    assertEquals(
        List.of("a_monitor_10000 n"), cib.ran("n", "a", "start=0").to(Plans::graph).actions());
  }

  @Test
  void nothingIsAskedOfANodeThatWillBeFenced() {
    GraphWords plan =
        nodes("m", "n")
            .fencing()
            .resources(primitive("a"))
            .ran("n", "a", "start=0 stop=1")
            .ran("n", "removed", "start=1 stop=0")
            .status("n", "fail-count-removed#start_0", "1")
            .to(Plans::graph);

    assertEquals(
        List.of("stonith-n-reboot n"),
        plan.work().stream().filter(action -> action.endsWith(" n")).toList());
  }

  @Test
  void onlyAStopThatHappensRemovesTheHistory() {
    CibBuilder cib =
        nodes("n").option("remove-after-stop", "true").resources(primitive("a")).to(Plans::running);

    assertEquals(List.of(), cib.to(Plans::graph).work());
    assertEquals(
        List.of("a_delete_0 n", "a_start_0 n", "a_stop_0 n"),
        cib.parameter("a", "p=1").to(Plans::graph).work());
  }

  @Test
  void aMemberThatIsOnlyStartedIsPromotedWithoutARestart() {
    GraphWords plan =
        nodes("n")
            .resources(cloned("k", group("g", primitive("a"), primitive("b")), "promotable=true"))
            .status("n", "master-a", "10")
            .ran("n", "a", "start=0")
            .ran("n", "b", "start=0 promote=0")
            .to(Plans::graph);

    assertEquals(List.of("a_promote_0 n", "b_promote_0 n"), plan.work());
  }

  @Test
  void aPromotedInstanceGoesOnWhileItsUnexpectedTwinStops() {
    String instance = primitive("a", "multiple-active=stop_unexpected");
    GraphWords plan =
        nodes("m", "n")
            .resources(
                cloned("k", instance, "promotable=true", "globally-unique=true", "clone-max=1"))
            .status("m", "master-a:0", "10")
            .ran("m", "a:0", "start=0 promote=0")
            .ran("n", "a:0", "start=0")
            .to(Plans::graph);

    assertEquals(List.of("a:0_demote_0 n", "a:0_stop_0 n"), plan.work());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "start=0 | a_stop_0 m, a_stop_0 n, b_start_0 o",
        "monitor=7 | a_start_0 o, a_stop_0 m, a_stop_0 n, b_start_0 o",
        "start=0 monitor/10000=1 | a_start_0 o, a_stop_0 m, a_stop_0 n, a_stop_0 o, b_start_0 o",
      })
  void onlyAHealthyCopyOnTheChosenNodeGoesOn(String history, String work) {
    GraphWords plan =
        nodes("m", "n", "o")
            .resources(group("g", watched("a", "multiple-active=stop_unexpected"), primitive("b")))
            .constraints(at("g", "o"))
            .ran("m", "a", "start=0")
            .ran("n", "a", "start=0")
            .ran("o", "a", history)
            .to(Plans::graph);

    assertEquals("[" + work + "]", plan.work().toString());
  }

  @Test
  void aMachineThatRunsTwiceDoesNotMigrateOntoItsCopy() {
    GraphWords plan =
        nodes("m", "n")
            .resources(primitive("a", "multiple-active=stop_unexpected", "allow-migrate=true"))
            .constraints(at("a", "n"))
            .ran("m", "a", "start=0")
            .ran("n", "a", "start=0")
            .to(Plans::graph);

    assertEquals(List.of("a_stop_0 m"), plan.work());
  }

  @Test
  void theCopyThatGoesOnIsPromotedIfOnlyItsTwinWas() {
    String instance = primitive("a", "multiple-active=stop_unexpected");
    GraphWords plan =
        nodes("m", "n")
            .resources(
                cloned("k", instance, "promotable=true", "globally-unique=true", "clone-max=1"))
            .constraints(ban("k", "n"))
            .status("m", "master-a:0", "10")
            .ran("m", "a:0", "start=0")
            .ran("n", "a:0", "start=0 promote=0")
            .to(Plans::graph);

    assertEquals(List.of("a:0_demote_0 n", "a:0_promote_0 m", "a:0_stop_0 n"), plan.work());
    assertTrue(plan.waits("a:0_promote_0 m", "a:0_stop_0 n"));
  }

  @Test
  void theCopyThatGoesOnIsPromotedAgainAfterAFailure() {
    String plain = primitive("a", "multiple-active=stop_unexpected");
    String instance = monitored(plain, "interval=7s", "role=Promoted", "on-fail=demote");
    GraphWords plan =
        nodes("m", "n")
            .resources(
                cloned("k", instance, "promotable=true", "globally-unique=true", "clone-max=1"))
            .constraints(ban("k", "n"))
            .status("m", "master-a:0", "10")
            .ran("m", "a:0", "start=0 promote=0 monitor/7000=9")
            .ran("n", "a:0", "start=0")
            .to(Plans::graph);

    assertEquals(
        List.of("a:0_demote_0 m", "a:0_demote_0 n", "a:0_promote_0 m", "a:0_stop_0 n"),
        plan.work());
  }

  @Test
  void aMonitorForTheStoppedRoleEndsBeforeAnInstanceStartsThere() {
    String instance = monitored(primitive("a"), "interval=7s", "role=Stopped");
    GraphWords plan =
        nodes("m", "n")
            .resources(
                cloned("k", instance, "promotable=true", "globally-unique=true", "clone-max=1"))
            .to(Plans::running)
            .constraints(ban("k", "m"))
            .to(Plans::graph);

    assertTrue(plan.waits("a:0_start_0 n", "cancel a:0_monitor_7000 n"));
  }

  @Test
  void onFailDemoteDemotesAndPromotesWithoutARestart() {
    GraphWords plan =
        nodes("n")
            .resources(
                cloned(
                    "p",
                    monitored(primitive("a"), "interval=10s", "role=Promoted", "on-fail=demote"),
                    "promotable=true"))
            .status("n", "master-a", "10")
            .ran("n", "a", "start=0 promote=0 monitor/10000=1")
            .to(Plans::graph);

    assertEquals(List.of("a_demote_0 n", "a_promote_0 n"), plan.work());
  }

  @Test
  void aMonitorForTheStoppedRoleWaitsForTheStop() {
    GraphWords plan =
        nodes("n", "m")
            .resources(monitored(primitive("a"), "interval=10s", "role=Stopped"))
            .constraints(ban("a", "n"))
            .ran("n", "a", "start=0")
            .to(Plans::graph);

    assertTrue(plan.waits("a_monitor_10000 n", "a_stop_0 n"));
  }
}

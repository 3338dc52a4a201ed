package io.systole.scheduler.assignment;

import static io.systole.scheduler.assignment.Places.places;
import static io.systole.testing.cibs.Constraints.at;
import static io.systole.testing.cibs.Constraints.ban;
import static io.systole.testing.cibs.Constraints.order;
import static io.systole.testing.cibs.Constraints.with;
import static io.systole.testing.cibs.Resources.bundle;
import static io.systole.testing.cibs.Resources.cloned;
import static io.systole.testing.cibs.Resources.group;
import static io.systole.testing.cibs.Resources.needing;
import static io.systole.testing.cibs.Resources.primitive;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.scheduler.Plan;
import io.systole.scheduler.Plans;
import io.systole.scheduler.why.PlanExplainer;
import io.systole.testing.cibs.CibBuilder;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/** The node h is held back, and n is healthy. */
class OftenFencedNodesRuleTest {

  private static CibBuilder held(String... resources) {
    return CibBuilder.nodes("h", "n")
        .status("h", "standby", "on")
        .status("h", "fencing-hold", "3")
        .resources(resources);
  }

  private static CibBuilder two() {
    return held(primitive("a"), primitive("b"));
  }

  private static CibBuilder promotable() {
    return held(cloned("c", primitive("a"), "promotable=true"));
  }

  @Test
  void noScoreDrawsAResourceToAHeldNode() {
    assertEquals("a=n b=n", places(two().constraints(at("a", "h"), with("b", "a", "-500"))));
    assertEquals(
        "a=n b=n", places(two().set("a", "resource-stickiness=INFINITY").ran("h", "a", "start=0")));
  }

  @Test
  void itRunsWhatNoOtherNodeCan() {
    assertEquals("a=h b=h", places(two().fencing().lost("n")));
    assertEquals("a=h b=h", places(two().attribute("n", "standby", "on")));
    assertEquals("a=h b=n", places(two().constraints(ban("a", "n"), at("b", "h"))));
    assertEquals("a=h b=n", places(two().status("n", "fail-count-a#start_0", "INFINITY")));
    assertEquals("a=n b=h", places(two().constraints(with("b", "a", "-INFINITY"))));
  }

  @Test
  void itTakesWhatDoesNotFitElsewhere() {
    CibBuilder cib =
        held(needing(primitive("a"), "cpu=2"), needing(primitive("b"), "cpu=2"))
            .option("placement-strategy", "balanced")
            .capacity("n", "cpu=3")
            .capacity("h", "cpu=9");
    assertEquals("a=n b=h", places(cib));
  }

  @Test
  void aStandbyOfTheAdministratorHolds() {
    assertEquals(
        "a=- b=n", places(two().attribute("h", "standby", "on").constraints(ban("a", "n"))));
  }

  @Test
  void groupsAndColocationsMoveTogether() {
    assertEquals(
        "a=h b=h",
        places(held(group("g", primitive("a"), primitive("b"))).constraints(ban("b", "n"))));
    assertEquals("a=h b=h", places(two().constraints(with("b", "a"), ban("b", "n"))));
    assertEquals("a=h b=h", places(two().constraints(with("b", "a"), ban("a", "n"))));
    assertEquals(
        "a=n b=-",
        places(two().constraints(with("b", "a"), at("a", "h"), ban("b", "n"), ban("b", "h"))));
  }

  @Test
  void aCloneUsesItOnlyIfAnInstanceIsNeededThere() {
    String clone = cloned("c", primitive("a"));
    assertEquals("a:0=n a:1=-", places(held(clone)));
    assertEquals("a:0=h a:1=-", places(held(clone).constraints(ban("c", "n"))));
    assertEquals("a:0=n a:1=h", places(held(clone).set("c", "clone-min=2")));
    CibBuilder cib =
        held(clone, primitive("b"), cloned("d", primitive("e")), primitive("f"))
            .constraints(
                with("b", "c"), ban("b", "n"), with("d", "c"), with("f", "c"), at("f", "h", "9"));
    assertEquals("a:0=n a:1=h b=h e:0=n e:1=- f=n", places(cib));
    CibBuilder interleaved =
        held(clone, cloned("d", primitive("e"), "interleave=true"))
            .constraints(order("c", "d"), ban("d", "n"));
    assertEquals("a:0=n a:1=h e:0=h e:1=-", places(interleaved));
  }

  @Test
  void itIsPromotedOnlyIfNoOtherNodeCanBe() {
    assertEquals(
        "a:0=n! a:1=-",
        places(promotable().status("n", "master-a", "1").status("h", "master-a", "9")));
    assertEquals("a:0=n a:1=h", places(promotable()));
    assertEquals("a:0=n a:1=h!", places(promotable().status("h", "master-a", "9")));
  }

  @Test
  void aBundleUsesItAsTheLastChoice() {
    String bundle = bundle("u", primitive("a"), "replicas=1");
    assertFalse(places(held(bundle).constraints(at("u", "h"))).contains("=h"));
    String last = places(held(bundle).constraints(ban("u", "n")));
    assertTrue(last.contains("=h") && !last.contains("=-"), last);
  }

  @Test
  void aResourceStaysThereAndIsReconfiguredThere() {
    CibBuilder cib = two().constraints(ban("a", "n")).to(Plans::running);
    assertEquals(List.of(), cib.to(Plans::explained).graph().synapses());
    assertFalse(cib.parameter("a", "x=1").to(Plans::explained).graph().synapses().isEmpty());
  }

  @Test
  void whyExplainsBothChoices() {
    Plan plan = two().constraints(ban("a", "n")).to(Plans::explained);
    String a = why(plan, "a");
    assertTrue(a.contains("h is held back, and is the last choice for a: n: "), a);
    assertTrue(a.contains("a-at-n"), a);
    String b = why(plan, "b");
    assertTrue(b.contains("runs only what no other node can"), b);
  }

  @Test
  void itStaysOffIfAStopFailsThereWhileAnotherNodeWorks() {
    assertEquals(List.of("stonith-h-off h"), fencings(two().ran("h", "a", "start=0 stop=1")));
    assertEquals(List.of("stonith-h-reboot h"), fencings(two().lost("h")));
    assertEquals(List.of("stonith-n-reboot n"), fencings(two().ran("n", "a", "start=0 stop=1")));
    assertEquals(
        List.of("stonith-h-reboot h"),
        fencings(two().ran("h", "a", "start=0 stop=1").attribute("n", "standby", "on")));
  }

  @Test
  void ifAWatchdogBringsItBackItIsProbedOnlyForWhatItHasToRun() {
    CibBuilder back =
        CibBuilder.nodes("h", "n")
            .status("h", "standby", "on")
            .status("h", "fencing-hold", "4")
            .resources(primitive("a"), primitive("b"))
            .constraints(ban("a", "n"));
    List<String> both = List.of("a_monitor_0 h", "b_monitor_0 h");
    assertEquals(both, probesOfHeld(back));
    assertEquals(both, probesOfHeld(two().option("fencing-watchdog-timeout", "30s")));
    assertEquals(
        List.of("a_monitor_0 h"), probesOfHeld(back.option("fencing-watchdog-timeout", "30s")));
  }

  private static List<String> probesOfHeld(CibBuilder cib) {
    return cib.to(Plans::graph).probes().stream().filter(probe -> probe.endsWith(" h")).toList();
  }

  private static List<String> fencings(CibBuilder cib) {
    return cib.fencing().to(Plans::graph).work().stream()
        .filter(action -> action.startsWith("stonith-"))
        .toList();
  }

  private static String why(Plan plan, String resource) {
    return PlanExplainer.of(
            plan,
            Objects.requireNonNull(PlanExplainer.find(plan, resource)),
            plan.cluster().node("h"))
        .answer()
        .toString();
  }
}

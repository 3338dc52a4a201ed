package io.systole.scheduler;

import static io.systole.testing.cibs.Resources.cloned;
import static io.systole.testing.cibs.Resources.group;
import static io.systole.testing.cibs.Resources.primitive;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.testing.cibs.CibBuilder;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests which resources a failure or a changed parameter restarts. */
class RecoveryScopeTest {

  @Test
  void aMemberThatIsNotInstalledStopsAlone() {
    CibBuilder cib =
        CibBuilder.nodes("n")
            .resources(group("g", primitive("a"), primitive("b")))
            .ran("n", "a", "start=0")
            .ran("n", "b", "start=5");
    assertEquals(List.of("b_stop_0 n"), cib.to(Plans::graph).work());
  }

  @Test
  void aUniqueInstanceThatIsNotInstalledStopsAlone() {
    CibBuilder cib =
        CibBuilder.nodes("n")
            .resources(cloned("c", primitive("a"), "clone-max=2", "clone-node-max=2"))
            .ran("n", "a:0", "start=5")
            .ran("n", "a:1", "start=0");
    assertEquals(List.of("a:0_stop_0 n"), cib.to(Plans::graph).work());
  }

  @Test
  void anInstanceThatNobodyHasSeenIsNotPromotedWithoutAScore() {
    CibBuilder cib =
        CibBuilder.nodes("n", "new")
            .resources(cloned("c", primitive("a"), "promotable=true"))
            .constraints("<rsc_location id='l' rsc='c' node='n' score='-50'/>")
            .ran("n", "a", "monitor=7");
    assertEquals(List.of("a_start_0 new"), cib.to(Plans::graph).work());
  }

  @Test
  void aPromotionWaitsUntilTheLostNodeIsFenced() {
    CibBuilder cib =
        CibBuilder.nodes("n", "lost")
            .fencing()
            .lost("lost")
            .resources(cloned("c", primitive("a"), "promotable=true"))
            .status("n", "master-a", "5")
            .ran("n", "a", "start=0")
            .ran("lost", "a", "monitor=7");
    GraphWords plan = cib.to(Plans::graph);
    assertTrue(plan.waits("a_promote_0 n", "stonith-lost-reboot lost"), plan.actions()::toString);
  }

  @Test
  void whatMustBeWithTwoResourcesFollowsTheOneThatHasToMove() {
    CibBuilder cib =
        CibBuilder.nodes("m", "n")
            .resources(primitive("both"), primitive("a"), primitive("b"))
            .constraints(
                "<rsc_location id='l' rsc='b' node='m' score='-INFINITY'/>",
                "<rsc_colocation id='c' score='INFINITY'>"
                    + "<resource_set id='s1'><resource_ref id='both'/></resource_set>"
                    + "<resource_set id='s2' sequential='false'>"
                    + "<resource_ref id='a'/><resource_ref id='b'/></resource_set></rsc_colocation>");
    assertEquals(
        List.of("a_start_0 n", "b_start_0 n", "both_start_0 n"), cib.to(Plans::graph).work());
  }

  @Test
  void aChangedParameterRestartsWhatAProbeHasFound() {
    String changed =
        primitive("a")
            .replace(
                "</primitive>",
                "<instance_attributes id='s'><nvpair id='p' name='ip' value='1'/>"
                    + "</instance_attributes></primitive>");
    CibBuilder cib = CibBuilder.nodes("n").resources(changed).ran("n", "a", "monitor=0");
    assertEquals(List.of("a_start_0 n", "a_stop_0 n"), cib.to(Plans::graph).work());
  }
}

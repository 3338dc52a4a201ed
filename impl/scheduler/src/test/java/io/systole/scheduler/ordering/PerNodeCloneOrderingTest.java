package io.systole.scheduler.ordering;

import static io.systole.testing.cibs.Resources.cloned;
import static io.systole.testing.cibs.Resources.group;
import static io.systole.testing.cibs.Resources.primitive;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.scheduler.GraphWords;
import io.systole.scheduler.Plans;
import io.systole.testing.cibs.CibBuilder;
import io.systole.testing.cibs.Resources;
import java.util.List;
import org.junit.jupiter.api.Test;

/** An instance of {@code q} depends on the instance of {@code p} on its node; n has none. */
class PerNodeCloneOrderingTest {

  private static CibBuilder cluster(String content) {
    return CibBuilder.nodes("m", "n")
        .resources(
            cloned("p", primitive("a"), "interleave=true"), cloned("q", content, "interleave=true"))
        .constraints(
            "<rsc_order id='o' first='p' then='q'/>",
            "<rsc_location id='l' rsc='p' node='n' score='-INFINITY'/>");
  }

  @Test
  void noMemberOfAGroupStartsWithoutItsPartner() {
    GraphWords plan = cluster(group("g", primitive("b"), primitive("c"))).to(Plans::graph);
    assertEquals(List.of("a:0_start_0 m", "b:1_start_0 m", "c:1_start_0 m"), plan.work());
  }

  @Test
  void aGroupWithoutItsPartnerStopsInOrder() {
    GraphWords plan =
        cluster(group("g", primitive("b"), primitive("c")))
            .ran("m", "a", "start=0")
            .ran("m", "b", "start=0")
            .ran("m", "c", "start=0")
            .ran("n", "b", "start=0")
            .ran("n", "c", "start=0")
            .to(Plans::graph);
    assertEquals(List.of("b_stop_0 n", "c_stop_0 n"), plan.work());
    assertTrue(plan.waits("b_stop_0 n", "c_stop_0 n"));
  }

  @Test
  void whatMustBeWithTheOnlyInstanceStopsWithIt() {
    GraphWords plan =
        cluster(primitive("b"))
            .resources(primitive("z"))
            .constraints(
                "<rsc_location id='k' rsc='q' node='m' score='-INFINITY'/>",
                "<rsc_colocation id='c' rsc='z' with-rsc='q' score='INFINITY'/>")
            .ran("m", "a", "start=0")
            .ran("n", "b", "start=0")
            .ran("n", "z", "start=0")
            .to(Plans::graph);
    assertEquals(List.of("b_stop_0 n", "z_stop_0 n"), plan.work());
  }

  @Test
  void anInstanceWithoutItsPartnerIsNotMonitored() {
    GraphWords plan =
        cluster(Resources.watched("b"))
            .ran("m", "a", "start=0")
            .ran("m", "b", "start=0")
            .ran("n", "b", "start=0")
            .to(Plans::graph);
    assertEquals(
        List.of("b_monitor_10000 m", "b_stop_0 n", "q_stop_0", "q_stopped_0"),
        plan.actions().stream().filter(action -> !action.matches("q_(start|running)_0")).toList());
  }

  @Test
  void aPromotedInstanceWithoutItsPartnerIsDemotedBeforeItStops() {
    GraphWords plan =
        cluster(primitive("b"))
            .set("q", "promotable=true")
            .ran("m", "a", "start=0")
            .ran("m", "b", "start=0")
            .ran("n", "b", "start=0 promote=0")
            .to(Plans::graph);

    assertEquals(List.of("b_demote_0 n", "b_stop_0 n"), plan.work());
  }
}

package io.systole.scheduler.ordering;

import static io.systole.testing.cibs.CibBuilder.nodes;
import static io.systole.testing.cibs.Constraints.at;
import static io.systole.testing.cibs.Constraints.order;
import static io.systole.testing.cibs.Resources.cloned;
import static io.systole.testing.cibs.Resources.group;
import static io.systole.testing.cibs.Resources.primitive;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.scheduler.GraphWords;
import io.systole.scheduler.Plans;
import io.systole.testing.cibs.CibBuilder;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Nothing is known of {@code a}. What would restart for its start waits for its probes. */
class RestartsAfterProbesTest {

  private static CibBuilder after(String id, String resource) {
    return CibBuilder.nodes("m", "n")
        .resources(primitive("a"), resource)
        .constraints(
            "<rsc_order id='o' first='a' then='%s'/>".formatted(id),
            "<rsc_location id='l' rsc='a' node='m' score='100'/>");
  }

  @Test
  void eachMemberOfAGroupWaits() {
    GraphWords plan =
        after("g", group("g", primitive("b"), primitive("c")))
            .ran("n", "b", "start=0")
            .ran("n", "c", "start=0")
            .to(Plans::graph);
    assertTrue(plan.waits("b_stop_0 n", "a_monitor_0 m"));
    assertTrue(plan.waits("c_stop_0 n", "a_monitor_0 m"));
  }

  @ParameterizedTest
  @CsvSource({"false, true", "true, false"})
  void anInterleavedInstanceWaitsOnlyOnTheSameNode(boolean interleave, boolean elsewhere) {
    GraphWords plan =
        after("q", cloned("q", primitive("b"), "interleave=" + interleave))
            .ran("m", "b", "start=0")
            .ran("n", "b", "start=0")
            .to(Plans::graph);
    assertTrue(plan.waits("b_stop_0 m", "a_monitor_0 m"));
    assertEquals(elsewhere, plan.waits("b_stop_0 n", "a_monitor_0 m"));
  }

  @Test
  void aDemotionWaits() {
    GraphWords plan =
        CibBuilder.nodes("n")
            .resources(primitive("a"), cloned("q", primitive("b"), "promotable=true"))
            .status("n", "master-b", "10")
            .constraints("<rsc_order id='o' first='a' then='q' then-action='promote'/>")
            .ran("n", "b", "start=0 promote=0 monitor/10000=9")
            .to(Plans::graph);
    assertTrue(plan.waits("b_demote_0 n", "a_monitor_0 n"));
  }

  @Test
  void aStopForAnotherReasonDoesNotWait() {
    GraphWords plan =
        CibBuilder.nodes("n")
            .resources(primitive("a"), primitive("b"))
            .constraints("<rsc_order id='o' first='a' then='b' kind='Optional'/>")
            .ran("n", "b", "start=0 monitor/10000=1")
            .to(Plans::graph);
    assertTrue(plan.work().contains("b_stop_0 n"));
    assertFalse(plan.waits("b_stop_0 n", "a_monitor_0 n"));
  }

  @Test
  void aRestartThatNoStartCausesDoesNotWaitForItsProbe() {
    GraphWords plan =
        nodes("n")
            .resources(group("g", primitive("b")))
            .to(Plans::running)
            .resources(primitive("a"))
            .constraints(order("a", "b", "kind=Optional"))
            .parameter("b", "p=1")
            .to(Plans::graph);

    assertTrue(plan.waits("b_start_0 n", "a_monitor_0 n"));
    assertFalse(plan.waits("b_stop_0 n", "a_monitor_0 n"));
  }

  @Test
  void aStopThatDoesNotHappenGetsNoLinkFromAProbe() {
    OrderedActions ordered =
        nodes("m", "n")
            .resources(primitive("a"), primitive("b"))
            .constraints(order("a", "b"), at("a", "m"), at("b", "m"))
            .ran("m", "a", "start=0")
            .ran("m", "b", "start=0")
            .ran("n", "b", "monitor=7")
            .to(Plans::explained)
            .ordered();
    List<String> afterProbe =
        ordered.all().stream()
            .flatMap(action -> ordered.before(action).stream())
            .filter(link -> link.first().toString().equals("a_monitor_0 n"))
            .map(link -> link.then().toString())
            .toList();

    assertEquals(List.of("a_start_0 m"), afterProbe);
  }
}

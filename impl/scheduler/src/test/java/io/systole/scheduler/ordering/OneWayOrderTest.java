package io.systole.scheduler.ordering;

import static io.systole.testing.cibs.CibBuilder.nodes;
import static io.systole.testing.cibs.Constraints.order;
import static io.systole.testing.cibs.Resources.cloned;
import static io.systole.testing.cibs.Resources.group;
import static io.systole.testing.cibs.Resources.primitive;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.systole.scheduler.GraphWords;
import io.systole.scheduler.Plans;
import io.systole.testing.cibs.CibBuilder;
import java.util.List;
import org.junit.jupiter.api.Test;

/** An order without an inverse holds up only what is still to be done, also of a group. */
class OneWayOrderTest {

  private static CibBuilder groupAfterWhatCannotStart(String action, String... meta) {
    return CibBuilder.nodes("n")
        .resources(
            primitive("off", "target-role=Stopped"),
            group("g", primitive("a", meta), primitive("b", meta)),
            primitive("z"))
        .constraints(
            "<rsc_order id='o1' first='off' then='g' then-action='%s' symmetrical='false'/>"
                .formatted(action),
            "<rsc_order id='o2' first='g' first-action='%s' then='z' then-action='start'/>"
                .formatted(action));
  }

  @Test
  void aGroupThatRunsLetsOthersFollow() {
    GraphWords plan =
        groupAfterWhatCannotStart("start")
            .ran("n", "a", "start=0")
            .ran("n", "b", "start=0")
            .to(Plans::graph);
    assertEquals(List.of("z_start_0 n"), plan.work());
  }

  @Test
  void aGroupThatHasToStartHoldsOthersUp() {
    assertEquals(List.of(), groupAfterWhatCannotStart("start").to(Plans::graph).work());
  }

  @Test
  void aGroupThatIsStoppedLetsOthersFollow() {
    GraphWords plan = groupAfterWhatCannotStart("stop", "target-role=Stopped").to(Plans::graph);
    assertEquals(List.of("z_start_0 n"), plan.work());
  }

  @Test
  void whatIsStoppedAlreadyStartsThoughItsStopWouldHaveToWait() {
    CibBuilder cib =
        nodes("n")
            .resources(primitive("off", "target-role=Stopped"), primitive("a"))
            .constraints(order("off", "a", "then-action=stop", "symmetrical=false"));

    assertEquals(List.of("a_start_0 n"), cib.to(Plans::graph).work());
  }

  @Test
  void theStopOfOneMemberIsAStopOfItsClone() {
    CibBuilder cib =
        nodes("n")
            .resources(cloned("p", group("g", primitive("a"), primitive("b"))), primitive("z"))
            .constraints(order("p", "z", "first-action=stop"))
            .to(Plans::running)
            .set("b", "target-role=Stopped");

    assertEquals(List.of("b_stop_0 n", "z_start_0 n", "z_stop_0 n"), cib.to(Plans::graph).work());
  }
}

package io.systole.scheduler.ordering;

import static io.systole.scheduler.Constraints.order;
import static io.systole.scheduler.TinyCib.cloned;
import static io.systole.scheduler.TinyCib.group;
import static io.systole.scheduler.TinyCib.nodes;
import static io.systole.scheduler.TinyCib.primitive;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.systole.scheduler.GraphWords;
import io.systole.scheduler.TinyCib;
import java.util.List;
import org.junit.jupiter.api.Test;

/** An order without an inverse holds up only what is still to be done, also of a group. */
class OneWayOrderTest {

  private static TinyCib groupAfterWhatCannotStart(String action, String... meta) {
    return TinyCib.nodes("n")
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
        groupAfterWhatCannotStart("start").ran("n", "a", "start=0").ran("n", "b", "start=0").plan();
    assertEquals(List.of("z_start_0 n"), plan.work());
  }

  @Test
  void aGroupThatHasToStartHoldsOthersUp() {
    assertEquals(List.of(), groupAfterWhatCannotStart("start").plan().work());
  }

  @Test
  void aGroupThatIsStoppedLetsOthersFollow() {
    GraphWords plan = groupAfterWhatCannotStart("stop", "target-role=Stopped").plan();
    assertEquals(List.of("z_start_0 n"), plan.work());
  }

  @Test
  void whatIsStoppedAlreadyStartsThoughItsStopWouldHaveToWait() {
    TinyCib cib =
        nodes("n")
            .resources(primitive("off", "target-role=Stopped"), primitive("a"))
            .constraints(order("off", "a", "then-action=stop", "symmetrical=false"));

    assertEquals(List.of("a_start_0 n"), cib.plan().work());
  }

  @Test
  void theStopOfOneMemberIsAStopOfItsClone() {
    TinyCib cib =
        nodes("n")
            .resources(cloned("p", group("g", primitive("a"), primitive("b"))), primitive("z"))
            .constraints(order("p", "z", "first-action=stop"))
            .running()
            .set("b", "target-role=Stopped");

    assertEquals(List.of("b_stop_0 n", "z_start_0 n", "z_stop_0 n"), cib.plan().work());
  }
}

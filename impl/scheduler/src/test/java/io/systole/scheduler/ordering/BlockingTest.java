package io.systole.scheduler.ordering;

import static io.systole.scheduler.Constraints.with;
import static io.systole.scheduler.TinyCib.cloned;
import static io.systole.scheduler.TinyCib.group;
import static io.systole.scheduler.TinyCib.nodes;
import static io.systole.scheduler.TinyCib.primitive;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.systole.scheduler.GraphWords;
import io.systole.scheduler.TinyCib;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A resource does not start if it must run with an assigned resource that cannot start. */
class BlockingTest {

  private static final String OFF = primitive("off", "target-role=Stopped");

  @Test
  void whatNeedsNoQuorumWaitsForCompanyThatDoes() {
    TinyCib cib =
        TinyCib.nodes("n")
            .resources(
                primitive("a"),
                primitive("b", "requires=nothing"),
                primitive("alone", "requires=nothing"))
            .constraints(with("b", "a"));

    assertEquals(List.of("alone_start_0 n"), cib.withoutQuorum("stop").plan().work());
  }

  @ParameterizedTest
  @CsvSource({"Started, true", "Promoted, false"})
  void aPromotionThatCannotBeHoldsUpOnlyWhatNeedsThatRole(String role, boolean starts) {
    GraphWords plan =
        TinyCib.nodes("n")
            .resources(OFF, cloned("p", primitive("a"), "promotable=true"), primitive("z"))
            .status("n", "master-a", "10")
            .constraints(
                "<rsc_order id='o' first='off' then='p' then-action='promote'/>",
                with("z", "p", "INFINITY", "with-rsc-role=" + role))
            .ran("n", "a", "start=0")
            .plan();
    assertEquals(starts ? List.of("z_start_0 n") : List.of(), plan.work());
  }

  @Test
  void instancesThatAreHeldUpOneByOneHoldUpTheirCompany() {
    GraphWords plan =
        TinyCib.nodes("m", "n")
            .resources(
                primitive("z"),
                cloned("q", primitive("b"), "interleave=true"),
                cloned("p", primitive("a"), "interleave=true"),
                OFF)
            .constraints(
                "<rsc_order id='o1' first='off' then='p'/>",
                "<rsc_order id='o2' first='p' then='q'/>",
                with("z", "q"))
            .plan();
    assertEquals(List.of(), plan.work());
  }

  /** The chain is longer than what is followed by recursion, and is declared from its far end. */
  @Test
  void aChainIsBlockedToItsEnd() {
    TinyCib cib = TinyCib.nodes("n").resources(OFF, primitive("alone"));
    for (int i = 250; i > 0; i--) {
      cib.resources(primitive("r" + i)).constraints(with("r" + i, "r" + (i - 1)));
    }
    cib.resources(primitive("r0")).constraints("<rsc_order id='o' first='off' then='r0'/>");
    assertEquals(List.of("alone_start_0 n"), cib.plan().work());
  }

  @Test
  void aMemberInMaintenanceKeepsThoseBeforeItFromStopping() {
    TinyCib cib =
        nodes("n")
            .resources(cloned("p", group("g", primitive("a"), primitive("b"))))
            .running()
            .status("n", "shutdown", "1")
            .set("b", "maintenance=true");

    assertEquals(List.of(), cib.plan().work());
  }
}

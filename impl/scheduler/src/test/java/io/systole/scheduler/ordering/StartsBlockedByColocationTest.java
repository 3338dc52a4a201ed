package io.systole.scheduler.ordering;

import static io.systole.testing.cibs.CibBuilder.nodes;
import static io.systole.testing.cibs.Constraints.with;
import static io.systole.testing.cibs.Resources.cloned;
import static io.systole.testing.cibs.Resources.group;
import static io.systole.testing.cibs.Resources.primitive;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.systole.scheduler.GraphWords;
import io.systole.scheduler.Plans;
import io.systole.testing.cibs.CibBuilder;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A resource does not start if it must run with an assigned resource that cannot start. */
class StartsBlockedByColocationTest {

  private static final String OFF = primitive("off", "target-role=Stopped");

  @Test
  void whatNeedsNoQuorumWaitsForCompanyThatDoes() {
    CibBuilder cib =
        CibBuilder.nodes("n")
            .resources(
                primitive("a"),
                primitive("b", "requires=nothing"),
                primitive("alone", "requires=nothing"))
            .constraints(with("b", "a"));

    assertEquals(List.of("alone_start_0 n"), cib.withoutQuorum("stop").to(Plans::graph).work());
  }

  @ParameterizedTest
  @CsvSource({"Started, true", "Promoted, false"})
  void aPromotionThatCannotBeHoldsUpOnlyWhatNeedsThatRole(String role, boolean starts) {
    GraphWords plan =
        CibBuilder.nodes("n")
            .resources(OFF, cloned("p", primitive("a"), "promotable=true"), primitive("z"))
            .status("n", "master-a", "10")
            .constraints(
                "<rsc_order id='o' first='off' then='p' then-action='promote'/>",
                with("z", "p", "INFINITY", "with-rsc-role=" + role))
            .ran("n", "a", "start=0")
            .to(Plans::graph);
    assertEquals(starts ? List.of("z_start_0 n") : List.of(), plan.work());
  }

  @Test
  void instancesThatAreHeldUpOneByOneHoldUpTheirCompany() {
    GraphWords plan =
        CibBuilder.nodes("m", "n")
            .resources(
                primitive("z"),
                cloned("q", primitive("b"), "interleave=true"),
                cloned("p", primitive("a"), "interleave=true"),
                OFF)
            .constraints(
                "<rsc_order id='o1' first='off' then='p'/>",
                "<rsc_order id='o2' first='p' then='q'/>",
                with("z", "q"))
            .to(Plans::graph);
    assertEquals(List.of(), plan.work());
  }

  /** The chain is longer than what is followed by recursion, and is declared from its far end. */
  @Test
  void aChainIsBlockedToItsEnd() {
    CibBuilder cib = CibBuilder.nodes("n").resources(OFF, primitive("alone"));
    for (int i = 250; i > 0; i--) {
      cib.resources(primitive("r" + i)).constraints(with("r" + i, "r" + (i - 1)));
    }
    cib.resources(primitive("r0")).constraints("<rsc_order id='o' first='off' then='r0'/>");
    assertEquals(List.of("alone_start_0 n"), cib.to(Plans::graph).work());
  }

  @Test
  void aMemberInMaintenanceKeepsThoseBeforeItFromStopping() {
    CibBuilder cib =
        nodes("n")
            .resources(cloned("p", group("g", primitive("a"), primitive("b"))))
            .to(Plans::running)
            .status("n", "shutdown", "1")
            .set("b", "maintenance=true");

    assertEquals(List.of(), cib.to(Plans::graph).work());
  }
}

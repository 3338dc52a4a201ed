package io.systole.scheduler.actions;

import static io.systole.testing.cibs.CibBuilder.nodes;
import static io.systole.testing.cibs.Constraints.at;
import static io.systole.testing.cibs.Constraints.ban;
import static io.systole.testing.cibs.Constraints.order;
import static io.systole.testing.cibs.Resources.cloned;
import static io.systole.testing.cibs.Resources.primitive;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.scheduler.GraphWords;
import io.systole.scheduler.Plans;
import io.systole.testing.cibs.CibBuilder;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the inputs of a live migration, including one that has begun. */
class MigrationsTest {
  private static final String VM = primitive("vm", "allow-migrate=true");

  /** The machine is to move from m to n, or is halfway there. */
  private static CibBuilder moving(CibBuilder cib, boolean begun) {
    cib.constraints(at("vm", "n"));
    return begun ? cib.ran("m", "vm", "migrate_to:m>n=0") : cib;
  }

  private static CibBuilder running(String other, String order) {
    return nodes("m", "n").resources(VM, other).constraints(at("vm", "m", "1"), order);
  }

  @ParameterizedTest
  @CsvSource({"false, vm_migrate_to_0 m", "true, vm_migrate_from_0 n"})
  void itsNextStepWaitsForAStopThatItsStopWouldWaitFor(boolean begun, String step) {
    CibBuilder cib =
        running(primitive("a"), order("vm", "a"))
            .constraints(at("a", "m"))
            .to(Plans::running)
            .set("a", "target-role=Stopped");

    assertTrue(moving(cib, begun).to(Plans::graph).waits(step, "a_stop_0 m"));
  }

  @ParameterizedTest
  @CsvSource({"false, vm_migrate_to_0 m", "true, vm_migrate_from_0 n"})
  void itsNextStepWaitsForADemotionThatItsStopWouldWaitFor(boolean begun, String step) {
    CibBuilder cib =
        running(
                cloned("k", primitive("a"), "promotable=true"),
                order("vm", "k", "then-action=promote"))
            .status("m", "master-a", "10")
            .to(Plans::running)
            .set("k", "target-role=Unpromoted");

    assertTrue(moving(cib, begun).to(Plans::graph).waits(step, "a_demote_0 m"));
  }

  @Test
  void anOldFailureOnTheTargetSaysNothingOfASourceThatWasRestarted() {
    GraphWords plan =
        nodes("m", "n")
            .resources(VM)
            .constraints(at("vm", "n"))
            .ran("n", "vm", "migrate_from:m>n=1! start=0")
            .to(Plans::graph);
    assertTrue(
        plan.work().stream().noneMatch(action -> action.contains("stop")), plan.work()::toString);
  }

  @Test
  void itGoesOnWhenAllNodesHaveBeenAsked() {
    CibBuilder cib =
        nodes("m", "n", "o").resources(VM).ran("m", "vm", "start=0").ran("n", "vm", "monitor=7");

    assertTrue(moving(cib, true).to(Plans::graph).waits("vm_migrate_from_0 n", "vm_monitor_0 o"));
  }

  @ParameterizedTest
  @CsvSource({"false, vm_migrate_to_0 m", "true, vm_start_0 n"})
  void anInstanceMigratesUnlessItsCloneIsOrdered(String ordered, String action) {
    GraphWords plan =
        nodes("m", "n")
            .resources(cloned("k", VM, "clone-max=1", "ordered=" + ordered))
            .to(Plans::running)
            .constraints(ban("k", "m"))
            .to(Plans::graph);

    assertTrue(plan.work().contains(action), plan.work()::toString);
  }
}

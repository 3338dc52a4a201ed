package io.systole.scheduler.graph;

import static io.systole.testing.cibs.CibBuilder.nodes;
import static io.systole.testing.cibs.Constraints.at;
import static io.systole.testing.cibs.Constraints.ban;
import static io.systole.testing.cibs.Constraints.order;
import static io.systole.testing.cibs.Resources.cloned;
import static io.systole.testing.cibs.Resources.primitive;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.scheduler.GraphWords;
import io.systole.scheduler.Plans;
import io.systole.testing.cibs.CibBuilder;
import org.junit.jupiter.api.Test;

/** A clone starts after a virtual machine and has an instance in it. The guest must be fenced. */
class GuestCyclesTest {

  private static CibBuilder cluster() {
    return nodes("m", "n")
        .fencing()
        .resources(primitive("vm", "remote-node=g"), cloned("c", primitive("a")))
        .constraints(order("vm", "c"), at("vm", "n", "10"))
        .to(Plans::running);
  }

  @Test
  void theMachineOfAFailedGuestStopsBeforeTheClone() {
    GraphWords plan = cluster().connected("n", "g", "monitor/30000=1").to(Plans::graph);

    assertTrue(plan.waits("c_stopped_0", "vm_stop_0 n"));
    assertFalse(plan.waits("vm_stop_0 n", "c_stopped_0"));
    assertTrue(plan.waits("vm_stop_0 n", "g_stop_0 n"));
  }

  @Test
  void theGuestOfALostHostIsGoneWhenTheHostIsFenced() {
    GraphWords plan = cluster().lost("n").to(Plans::graph);

    assertFalse(plan.waits("vm_stop_0", "c_stopped_0"));
    assertTrue(plan.waits("c_stopped_0", "stonith-n-reboot n"));
  }

  @Test
  void withoutAnInstanceInTheGuestTheMachineWaitsForTheClone() {
    GraphWords plan =
        nodes("m", "n")
            .fencing()
            .resources(primitive("vm", "remote-node=g"), cloned("c", primitive("a")))
            .constraints(order("vm", "c"), at("vm", "n"), ban("c", "g"))
            .to(Plans::running)
            .connected("n", "g", "monitor/30000=1")
            .to(Plans::graph);

    assertTrue(plan.waits("vm_stop_0 n", "c_stopped_0"));
  }
}

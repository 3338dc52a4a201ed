package io.systole.scheduler.actions;

import static io.systole.testing.cibs.CibBuilder.nodes;
import static io.systole.testing.cibs.Resources.bundle;
import static io.systole.testing.cibs.Resources.cloned;
import static io.systole.testing.cibs.Resources.group;
import static io.systole.testing.cibs.Resources.primitive;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.scheduler.GraphWords;
import io.systole.scheduler.Plans;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Where resources are looked for, and what waits for the answer. */
class ProbesTest {

  @Test
  void aNodeThatAsksForAllProbesAgainGetsOnlyThatOrder() {
    GraphWords plan =
        nodes("n")
            .resources(primitive("a"))
            .status("n", "probe_complete", "false")
            .to(Plans::graph);

    assertEquals(List.of(), plan.probes());
    assertEquals("true", plan.attribute("probe_complete-n n", "CRM_meta_op_no_wait"));
  }

  @Test
  void aMemberOfAClonedGroupIsKnownThroughAnyInstance() {
    GraphWords plan =
        nodes("m", "n")
            .resources(cloned("k", group("g", primitive("a"), primitive("b"))))
            .to(Plans::running)
            .ran("n", "a", "migrate_to:n>m=0")
            .ran("m", "a", "migrate_from:n>m=1")
            .to(Plans::graph);

    assertEquals(List.of(), plan.probes());
  }

  @Test
  void aReplicasAddressIsLookedFor() {
    GraphWords plan =
        nodes("n")
            .resources(bundle("b", ""))
            .change("control-port='9'", "ip-range-start='10.0.0.1'")
            .to(Plans::graph);

    assertEquals(List.of("b-ip-10.0.0.1_monitor_0 n", "b-podman-0_monitor_0 n"), plan.probes());
  }

  @Test
  void aReplicaWaitsForTheProbesOfThoseThatHaveNoPlace() {
    GraphWords plan = nodes("n").resources(bundle("b", "", "replicas=2")).to(Plans::graph);

    assertTrue(plan.waits("b-podman-0_start_0 n", "b-podman-1_monitor_0 n"));
  }

  @Test
  void aGuestsConnectionIsClosedWhenItIsKnownWhereItsMachineRuns() {
    GraphWords plan =
        nodes("m", "n")
            .resources(primitive("vm", "remote-node=g", "target-role=Stopped"))
            .ran("n", "vm", "start=0")
            .connected("n", "g", "start=0")
            .to(Plans::graph);

    assertTrue(plan.waits("g_stop_0 n", "vm_monitor_0 m"));
  }
}

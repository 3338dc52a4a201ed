package io.systole.scheduler.graph;

import static io.systole.testing.cibs.Constraints.at;
import static io.systole.testing.cibs.Constraints.order;
import static io.systole.testing.cibs.Resources.cloned;
import static io.systole.testing.cibs.Resources.connection;
import static io.systole.testing.cibs.Resources.primitive;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.scheduler.GraphWords;
import io.systole.scheduler.Plans;
import io.systole.testing.cibs.CibBuilder;
import org.junit.jupiter.api.Test;

/** An action that a connection or an unfencing waits for does not wait for it in turn. */
class AccessCyclesTest {

  private static void assertNoCycle(GraphWords plan) {
    plan.actions().forEach(action -> assertFalse(plan.waits(action, action), action));
  }

  @Test
  void whatAConnectionNeedsStartsBeforeItIsLookedForBehindIt() {
    GraphWords plan =
        CibBuilder.nodes("n")
            .resources(primitive("tunnel"), connection("r"), primitive("other"))
            .constraints(order("tunnel", "r"), at("tunnel", "n"), at("other", "n"))
            .to(Plans::graph);
    assertNoCycle(plan);
    assertTrue(plan.waits("tunnel_monitor_0 r", "tunnel_start_0 n"));
    assertTrue(plan.waits("tunnel_start_0 n", "tunnel_monitor_0 n"));
    assertTrue(plan.waits("other_start_0 n", "other_monitor_0 r"));
  }

  @Test
  void twoConnectionsDoNotWaitForEachOthersProbes() {
    GraphWords plan =
        CibBuilder.nodes("n")
            .resources(primitive("a"), primitive("b"), connection("r"), connection("s"))
            .constraints(order("a", "r"), order("b", "s"), at("a", "n"), at("b", "n"))
            .to(Plans::graph);
    assertNoCycle(plan);
    assertTrue(plan.waits("s_start_0 n", "b_start_0 n"));
  }

  @Test
  void whatMovesOntoAGuestStopsFirstIfTheGuestsMoveNeedsThat() {
    GraphWords plan =
        CibBuilder.nodes("m", "n")
            .resources(
                primitive("vm", "remote-node=guest"),
                primitive("db"),
                primitive("web"),
                primitive("other"))
            .constraints(
                order("db", "web"),
                at("vm", "n"),
                at("db", "guest"),
                at("web", "guest"),
                at("other", "guest"))
            .ran("m", "vm", "start=0")
            .connected("m", "guest", "start=0")
            .ran("guest", "db", "start=0")
            .ran("n", "web", "start=0")
            .ran("n", "other", "start=0")
            .to(Plans::graph);
    assertNoCycle(plan);
    assertTrue(plan.waits("guest_start_0 n", "web_stop_0 n"));
    assertTrue(plan.waits("other_stop_0 n", "guest_start_0 n"));
  }

  @Test
  void whatStopsForAnUnfencingDoesNotWaitForProbesAfterIt() {
    GraphWords plan =
        CibBuilder.nodes("m", "n")
            .option("fencing-enabled", "true")
            .resources(
                primitive("dev", "provides=unfencing")
                    .replace("'ocf' provider='test'", "'stonith'"),
                cloned("disks", primitive("disk")),
                cloned("mounts", primitive("mount")))
            .constraints(order("disks", "mounts"))
            .ran("m", "disk", "start=0")
            .ran("m", "mount", "start=0")
            .ran("n", "disk", "start=0")
            .to(Plans::graph);
    assertNoCycle(plan);
    assertTrue(plan.waits("stonith-n-on n", "disk_stop_0 n"));
  }
}

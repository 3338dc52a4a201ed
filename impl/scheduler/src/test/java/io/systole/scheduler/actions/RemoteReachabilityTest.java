package io.systole.scheduler.actions;

import static io.systole.testing.cibs.CibBuilder.nodes;
import static io.systole.testing.cibs.Resources.connection;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.systole.scheduler.Plan;
import io.systole.scheduler.Plans;
import io.systole.testing.cibs.CibBuilder;
import io.systole.testing.cibs.Constraints;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/** A connection has failed and does not start again. */
class RemoteReachabilityTest {

  private static RemoteReachability reach(CibBuilder cib) {
    Plan plan = cib.to(Plans::explained);
    return RemoteReachability.of(
        new ActionsBuilder(plan.cluster(), plan.preferences(), plan.assignment()),
        Objects.requireNonNull(plan.cluster().node("r")),
        Objects.requireNonNull(plan.cluster().resource("r")));
  }

  private static CibBuilder failed(String afterwards) {
    return nodes("n")
        .fencing()
        .resources(connection("r"))
        .constraints(Constraints.ban("r", "n"))
        .connected("n", "r", "start=0 monitor/30000=1!" + afterwards);
  }

  @Test
  void aFencedNodeThatIsTriedAgainLaterIsNotGivenUp() {
    assertEquals(
        RemoteReachability.UNSURE,
        reach(
            failed(" stop=0")
                .parameter("r", "reconnect_interval=60s")
                .state("r", "node_fenced='1'")));
  }

  @Test
  void itIsGivenUpWithoutAnIntervalOrWithoutAFencing() {
    assertEquals(RemoteReachability.BROKEN, reach(failed("").state("r", "node_fenced='1'")));
    assertEquals(
        RemoteReachability.BROKEN,
        reach(failed(" stop=0").parameter("r", "reconnect_interval=60s")));
  }
}

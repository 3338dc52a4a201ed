package io.systole.scheduler.underway;

import static io.systole.testing.cibs.Constraints.at;
import static io.systole.testing.cibs.Resources.connection;
import static io.systole.testing.cibs.Resources.primitive;
import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.cib.graph.GraphDocument.Synapse;
import io.systole.cib.graph.LedgerXmlNames;
import io.systole.scheduler.simulate.InterruptedPlan;
import io.systole.testing.cibs.CibBuilder;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Plans after the connection to a remote node has failed to start. */
class SilentRemoteNodeTest {
  private final CibBuilder cib =
      CibBuilder.nodes("n1", "n2")
          .resources(connection("r"), primitive("app"))
          .constraints(at("r", "n1"), at("app", "r", "20"), at("app", "n2", "10"))
          .connected("n1", "r", "start=1 start=1!");

  @Test
  void theNodeGetsResourcesOnlyInThePlanAfterAStart() {
    cib.option("start-failure-is-fatal", "false").state("r", "node_fenced='1'");

    InterruptedPlan first = new InterruptedPlan(cib.build());
    assertEquals(Set.of("r stop n1", "r start n1", "app start n2"), first.calls().keySet());
    assertTrue(call(first, "r start n1").action().has(LedgerXmlNames.REPLANS));

    InterruptedPlan second = duringTheStart();
    assertFalse(second.awaits(call(second, "app start n2")));
    assertTrue(
        second.graph().synapses().stream()
            .map(Synapse::action)
            .filter(one -> one.attribute("operation_key", "").equals("r_start_0"))
            .anyMatch(one -> one.has(LedgerXmlNames.REPLANS)));
  }

  @ParameterizedTest
  @CsvSource({"false, 0, false", "false, 3, true", "true, 0, true"})
  void aStartWaitsOnlyForAttemptsThatHaveAnEnd(String fatal, int threshold, boolean waits) {
    cib.option("start-failure-is-fatal", fatal).set("r", "migration-threshold=" + threshold);
    InterruptedPlan plan = duringTheStart();
    assertEquals(waits, plan.awaits(call(plan, "app start n2")));
  }

  private InterruptedPlan duringTheStart() {
    return new InterruptedPlan(new InterruptedPlan(cib.build()).during("r start n1"));
  }

  private static Synapse call(InterruptedPlan plan, String name) {
    return requireNonNull(plan.calls().get(name), name);
  }
}

package io.systole.scheduler.underway;

import static com.google.common.collect.MoreCollectors.onlyElement;
import static io.systole.testing.cibs.Constraints.at;
import static io.systole.testing.cibs.Resources.connection;
import static io.systole.testing.cibs.Resources.monitored;
import static io.systole.testing.cibs.Resources.primitive;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.cib.graph.GraphDocument.Synapse;
import io.systole.kernel.Task;
import io.systole.testing.cibs.CibBuilder;
import io.systole.xml.Element;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The history of a guest or remote node that has no connection at present. */
class DisconnectedHistoryTest {

  @Test
  void withoutFencingALostGuestCausesOneRecovery() {
    Element cib = lostGuest(true).build();
    PlayedCluster cluster = new PlayedCluster(cib);
    while (!cluster.steps().isEmpty()) {
      assertEquals(List.of("a start n1"), callsOfA(cluster.replanned()));
      cluster.steps().getFirst().run();
    }
    for (PlanLaws.Schedule schedule : PlanLaws.Schedule.values()) {
      assertEquals(List.of(), PlanLaws.breaches(cib, schedule, Integer.MAX_VALUE));
    }
  }

  /** A new DC would otherwise find the machine running, and read the outdated history. */
  @ParameterizedTest
  @CsvSource({
    "false, quorum, true",
    "false, quorum, false",
    "false, nothing, true",
    "true, fencing, true",
    "true, quorum, false",
    "true, nothing, true"
  })
  void aMachineStartsAfterItsGuestsHistoryIsErased(
      boolean fencing, String requires, String symmetric) {
    CibBuilder cib =
        runningOnR()
            .option("symmetric-cluster", symmetric)
            .resources(primitive("vm", "remote-node=r", "requires=" + requires))
            .constraints(at("vm", "n2", "10"))
            .ran("n1", "vm", "monitor=7")
            .ran("n2", "vm", "start=0 monitor/10000=7")
            .connected("n2", "r", "start=0");
    PlayedCluster cluster = new PlayedCluster((fencing ? cib.fencing() : cib).build());
    assertTrue(
        action(cluster, "vm_start_0")
            .inputs()
            .contains(action(cluster, "stonith-r-reboot").actionId()));
  }

  @Test
  void withoutFencingAnUnmanagedMachineDelaysNoRecovery() {
    assertEquals(List.of("a start n1"), callsOfA(new PlayedCluster(lostGuest(false).build())));
  }

  /** Pacemaker, or a DC that could not start the machine, has left the guest's history behind. */
  @Test
  void withoutFencingAnOldHistoryRestartsNothing() {
    Element cib = lostGuest(true).ran("n1", "a", "start=0").build();
    assertEquals(List.of(), callsOfA(new PlayedCluster(cib)));
  }

  @Test
  void withoutFencingTheReturnOfARemoteNodeRestartsNothing() {
    PlayedCluster cluster =
        new PlayedCluster(
            runningOnR()
                .ran("n1", "a", "start=0")
                .resources(connection("r"))
                .connected("n1", "r", "stop=0")
                .connected("n2", "r", "monitor=7")
                .build());
    while (cluster.running().stream().noneMatch(order -> order.name().startsWith("r start"))) {
      cluster.steps().getFirst().run();
    }
    assertEquals(
        List.of("a monitor r"),
        cluster.replanned().graph().stream()
            .filter(synapse -> synapse.action().is("rsc_op"))
            .map(synapse -> Ordered.of(synapse.action(), 0).name())
            .filter(call -> call.startsWith("a "))
            .toList());
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void maintenanceCancelsNoMonitorInAMigratingGuest(boolean fencing) {
    PlayedCluster before = new PlayedCluster(migrating(fencing).build());
    before.runThrough("r stop n1");
    PlayedCluster cluster =
        before.configured(migrating(fencing).option("maintenance-mode", "true").build());
    cluster.finish();
    assertEquals(List.of(), cluster.calls().stream().filter(call -> call.is(Task.CANCEL)).toList());
  }

  private static CibBuilder runningOnR() {
    return CibBuilder.nodes("n1", "n2")
        .resources(primitive("a"))
        .constraints(at("a", "n1", "10"))
        .ran("r", "a", "start=0")
        .ran("n1", "a", "monitor=7")
        .ran("n2", "a", "monitor=7");
  }

  private static CibBuilder lostGuest(boolean managed) {
    return runningOnR()
        .resources(primitive("vm", "remote-node=r", "is-managed=" + managed))
        .ran("n1", "vm", "monitor=7")
        .ran("n2", "vm", "start=0")
        .connected("n2", "r", "start=0")
        .lost("n2");
  }

  private static CibBuilder migrating(boolean fencing) {
    CibBuilder cib =
        CibBuilder.nodes("n1", "n2")
            .resources(primitive("vm", "allow-migrate=true", "remote-node=r"))
            .resources(monitored(primitive("a"), "interval=10s"))
            .constraints(at("vm", "n2"), at("a", "r"))
            .ran("n1", "vm", "start=0")
            .ran("n2", "vm", "monitor=7")
            .connected("n1", "r", "start=0")
            .ran("r", "a", "start=0 monitor/10000=0")
            .ran("n1", "a", "monitor=7")
            .ran("n2", "a", "monitor=7");
    return fencing ? cib.fencing() : cib;
  }

  private static Synapse action(PlayedCluster cluster, String key) {
    return cluster.graph().stream()
        .filter(one -> one.action().attribute("operation_key", "").equals(key))
        .collect(onlyElement());
  }

  private static List<String> callsOfA(PlayedCluster cluster) {
    return cluster.finish().stream().filter(call -> call.startsWith("a ")).toList();
  }
}

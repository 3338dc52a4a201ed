package io.systole.scheduler.underway;

import static io.systole.testing.cibs.Constraints.at;
import static io.systole.testing.cibs.Constraints.ban;
import static io.systole.testing.cibs.Constraints.order;
import static io.systole.testing.cibs.Resources.cloned;
import static io.systole.testing.cibs.Resources.connection;
import static io.systole.testing.cibs.Resources.primitive;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.cib.history.LedgerEntry;
import io.systole.kernel.NodeName;
import io.systole.kernel.Task;
import io.systole.scheduler.state.HistoryEntry;
import io.systole.testing.cibs.CibBuilder;
import io.systole.xml.Element;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Operations on a remote node while its connection migrates to another host. */
class MovingConnectionTest {
  private static final String DC = "00000000-0000-0000-0000-000000000000";

  @Test
  void theOldHostKeepsTheConnectionUntilAResourceHasMigratedAway() {
    Element cib =
        CibBuilder.nodes("n1", "n2")
            .resources(connection("r"), primitive("vm", "allow-migrate=true"))
            .constraints(at("r", "n2"), at("vm", "n2"))
            .connected("n1", "r", "start=0")
            .ran("r", "vm", "start=0")
            .build();
    PlayedCluster cluster = new PlayedCluster(cib);
    cluster.finish();
    assertEquals(
        List.of(
            "vm migrate_to r",
            "vm migrate_from n2",
            "vm stop r",
            "r migrate_to n1",
            "r migrate_from n2",
            "r stop n1"),
        begun(cluster));
    for (PlanLaws.Schedule schedule : PlanLaws.Schedule.values()) {
      assertEquals(List.of(), PlanLaws.breaches(cib, schedule, Integer.MAX_VALUE));
    }
  }

  /** Each connection waits for one migration, and the other migration waits for the connection. */
  @Test
  void twoResourcesChangePlacesWhileBothConnectionsMove() {
    Element cib =
        CibBuilder.nodes("n1", "n2")
            .resources(connection("r"), connection("s"))
            .resources(primitive("a", "allow-migrate=true"), primitive("b", "allow-migrate=true"))
            .constraints(at("r", "n2"), at("s", "n2"), at("a", "s"), at("b", "r"))
            .connected("n1", "r", "start=0")
            .connected("n1", "s", "start=0")
            .ran("r", "a", "start=0")
            .ran("s", "b", "start=0")
            .build();
    for (PlanLaws.Schedule schedule : PlanLaws.Schedule.values()) {
      assertEquals(List.of(), PlanLaws.breaches(cib, schedule, Integer.MAX_VALUE));
    }
  }

  /** The demotion waits for a dependent's stop, so the connection could overtake it. */
  @Test
  void theOldHostKeepsTheConnectionUntilADemotionHasEnded() {
    PlayedCluster cluster = new PlayedCluster(demoting().ran("r", "d", "monitor=7").build());
    while (!begun(cluster).contains("r migrate_to n1")) {
      cluster.steps().getFirst().run();
    }
    assertTrue(begun(cluster).contains("p demote r"), begun(cluster).toString());
  }

  /** The dependent's stop waits for its probe on the remote node, and that probe for the move. */
  @Test
  void aDemotionThatHasToFollowTheMoveUsesTheNewHost() {
    PlayedCluster cluster = new PlayedCluster(demoting().build());
    cluster.finish();
    assertEquals(
        List.of(new NodeName("n2")),
        cluster.calls().stream()
            .filter(call -> call.is(Task.DEMOTE))
            .map(LedgerEntry.Call::performer)
            .toList());
    assertEquals("d start n2", begun(cluster).getLast());
  }

  private static CibBuilder demoting() {
    return moving()
        .resources(cloned("c", primitive("p"), "promotable=true"), primitive("d"))
        .constraints(ban("c", "n1"), at("d", "n2"))
        .constraints(order("c", "d", "first-action=promote", "then-action=start"))
        .status("n2", "master-p", "100")
        .status("r", "master-p", "1")
        .ran("r", "p", "start=0 promote=0")
        .ran("n2", "p", "start=0")
        .ran("n1", "p", "monitor=7")
        .ran("n2", "d", "start=0")
        .ran("n1", "d", "monitor=7");
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3})
  void aMigrationWaitsForAConnectionThatIsAlreadyMoving(int steps) {
    PlayedCluster before = new PlayedCluster(withMachineOn("r"));
    for (int i = 0; i < steps; i++) {
      before.steps().getFirst().run();
    }
    PlayedCluster cluster = before.configured(withMachineOn("n2"));
    while (!begun(cluster).contains("vm migrate_to r")) {
      cluster.steps().getFirst().run();
    }
    assertEquals(
        List.of("r migrate_from n2"),
        cluster.log().stream()
            .filter(PlayedCluster.Event::ends)
            .map(one -> one.order().name())
            .filter(name -> name.contains("migrate_from"))
            .toList());
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3})
  void aConnectionThatHasToStopArrivesFirst(int steps) {
    PlayedCluster before = new PlayedCluster(withMachineOn("r"));
    for (int i = 0; i < steps; i++) {
      before.steps().getFirst().run();
    }
    PlayedCluster cluster =
        before.configured(
            moving()
                .option("stop-all-resources", "true")
                .resources(primitive("vm", "allow-migrate=true"))
                .build());
    cluster.finish();
    assertEquals(
        List.of("r migrate_to n1", "r migrate_from n2", "vm stop r", "r stop n2"),
        begun(cluster).stream().filter(one -> !one.equals("r stop n1")).toList());
  }

  /** Without fencing too, the instance in the disconnected guest counts as running. */
  @Test
  void theMigrationOfAGuestCausesNoNotification() {
    Element cib =
        CibBuilder.nodes("n1", "n2")
            .resources(primitive("vm", "allow-migrate=true", "remote-node=r"))
            .resources(cloned("c", primitive("p"), "notify=true"))
            .constraints(at("vm", "n2"), ban("c", "n1"))
            .ran("n1", "vm", "start=0")
            .ran("n2", "vm", "monitor=7")
            .connected("n1", "r", "start=0")
            .ran("r", "p", "start=0")
            .ran("n2", "p", "start=0")
            .ran("n1", "p", "monitor=7")
            .build();
    for (PlanLaws.Schedule schedule : PlanLaws.Schedule.values()) {
      assertEquals(List.of(), PlanLaws.breaches(cib, schedule, Integer.MAX_VALUE));
    }
  }

  private static Element withMachineOn(String node) {
    return moving()
        .resources(primitive("vm", "allow-migrate=true"))
        .constraints(at("vm", node))
        .ran("r", "vm", "start=0")
        .ran("n1", "vm", "monitor=7")
        .ran("n2", "vm", "monitor=7")
        .build();
  }

  private static CibBuilder moving() {
    return CibBuilder.nodes("n1", "n2")
        .resources(connection("r"))
        .constraints(at("r", "n2"))
        .connected("n1", "r", "start=0")
        .connected("n2", "r", "monitor=7");
  }

  private static List<String> begun(PlayedCluster cluster) {
    return cluster.log().stream()
        .filter(one -> !one.ends())
        .map(one -> one.order().name())
        .toList();
  }

  /** A host without the connection numbers its refusal itself, and its clock may be ahead. */
  @Test
  void aRefusedCallIsOlderThanALaterCallWithTheSameNumber() {
    HistoryEntry refused = entry("vm_last_failure_0", "migrate_to", 1, 9000);
    HistoryEntry stop = entry("vm_last_0", "stop", 2, 1000);
    assertTrue(HistoryEntry.compareAge(refused, stop) < 0);
    assertTrue(HistoryEntry.compareAge(stop, refused) > 0);
  }

  private static HistoryEntry entry(String id, String task, int transition, long seconds) {
    return HistoryEntry.of(
        Element.builder("lrm_rsc_op")
            .attribute("id", id)
            .attribute("operation", task)
            .attribute("call-id", 8)
            .attribute("transition-key", "1:" + transition + ":0:" + DC)
            .attribute("last-rc-change", seconds)
            .build());
  }
}

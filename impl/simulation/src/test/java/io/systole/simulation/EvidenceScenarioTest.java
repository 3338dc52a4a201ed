package io.systole.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.protocol.fencing.FencingAction;
import io.systole.simulation.engine.Fault;
import io.systole.xml.Element;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Recovery on evidence, beside an engine that needs up to 10 s. */
class EvidenceScenarioTest {
  private static final Duration SOON = Duration.ofMinutes(3);

  @ParameterizedTest
  @CsvSource({"2, n1", "3, n1", "3, n3"})
  void aNodeThatIsOffLeavesWithinASecondAndIsFenced(int nodes, String lost) {
    Simulation run = started(nodes, Theme.EVIDENCE);
    int fencings = run.cluster().world().fencings();
    run.node(lost).power().crash(run.node(lost));
    assertTrue(viewChangesWithin(run, Duration.ofSeconds(1)));
    assertTrue(run.cluster().story().text().contains(lost + " reports off"));
    run.runFor(Duration.ofSeconds(10));
    assertEquals(fencings + 1, run.cluster().world().fencings());
  }

  @Test
  void aPausedNodeWithOneOfTwoSuppliesOffStays() {
    Simulation run = started(3, Theme.EVIDENCE);
    SimNode node = run.node("n2");
    node.power().turn(node.name(), "fence-n2-a", FencingAction.OFF);
    run.cluster().network().pause(node.name());
    assertFalse(viewChangesWithin(run, Duration.ofSeconds(9)));
    assertEquals(
        4,
        run.cluster()
            .story()
            .text()
            .lines()
            .filter(line -> line.contains("fence-n2-b reports on"))
            .count(),
        "queries after pauses of 1, 2 and 4 s");
  }

  @Test
  void aNodeBehindAClosedPortReportsThatAndStays() throws Exception {
    ThreeNodes cluster = new ThreeNodes(Theme.EVIDENCE, "recovery-on-evidence=true", "");
    assertEquals(List.of(), obstacles(cluster, cluster.n2));
    assertTrue(cluster.run.cluster().datagrams().keySet().removeIf(one -> one.getPort() == 2));
    cluster.run.runFor(Duration.ofSeconds(30));
    assertEquals(List.of("no heartbeats arrive from n1, n3"), obstacles(cluster, cluster.n2));
    assertEquals(List.of(), obstacles(cluster, cluster.n1));
    assertEquals(0, cluster.world().fencings());
  }

  private static List<String> obstacles(ThreeNodes cluster, SimNode node) {
    return cluster
        .ask(node, Role.FENCER, Element.of("fence-devices"))
        .children("evidence-obstacle")
        .stream()
        .map(one -> one.attribute("reason", ""))
        .toList();
  }

  @Test
  void withoutTheOptionNoSocketIsOpened() {
    assertEquals(Map.of(), started(3, Theme.STORM).cluster().datagrams());
  }

  private static Simulation started(int nodes, Theme theme) {
    Simulation run = new Simulation(SimulationOptions.of(2, nodes).with(theme).quiet());
    run.boot();
    run.runFor(Duration.ofSeconds(40));
    run.converge(SOON);
    return run;
  }

  private static boolean viewChangesWithin(Simulation run, Duration span) {
    int before = run.cluster().network().faults().size();
    run.runFor(span);
    return run.cluster().network().faults().stream()
        .skip(before)
        .anyMatch(fault -> fault.kind() == Fault.Kind.VIEW);
  }
}

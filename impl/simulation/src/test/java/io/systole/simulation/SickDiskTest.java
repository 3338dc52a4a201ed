package io.systole.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.Sets;
import io.systole.cib.NodeState;
import io.systole.cib.edit.CibChange;
import io.systole.cib.edit.CibEdit;
import io.systole.cib.edit.CibEditCodec;
import io.systole.kernel.NodeName;
import io.systole.protocol.cib.CibState;
import io.systole.protocol.controller.ControllerState;
import io.systole.protocol.nodes.Office;
import io.systole.protocol.planning.PlanStage;
import io.systole.xml.Element;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The disk of one node stays sick. The promises are checked as always. */
class SickDiskTest {

  private static final Duration SOON = Duration.ofMinutes(2);

  /** A write takes a time that is drawn up to this. */
  private static final Duration HANG = Duration.ofMinutes(30);

  @ParameterizedTest
  @CsvSource({"true,true", "true,false", "false,true", "false,false"})
  void theResourcesOfALostNodeAreRecovered(boolean hangs, boolean onDc) {
    Simulation run = atRest(3);
    NodeName dc = dc(run);
    NodeName lost = other(run, dc, dc);
    makeFailedStartsFatal(run.node(dc.value()));
    run.runFor(Duration.ofSeconds(1));
    SimNode sick = run.node((onDc ? dc : other(run, dc, lost)).value());
    sicken(sick, hangs);
    run.chaos()
        .partition(List.of(Set.of(lost), Sets.difference(run.nodes().keySet(), Set.of(lost))));
    run.runFor(Duration.ofSeconds(45));

    assertTrue(run.cluster().world().fencings() > 0);
    assertTrue(replica(sick).copy().cib().root().toString().contains(NodeState.DISK_FAULT));
    for (String resource : run.cluster().world().runOnce()) {
      Set<NodeName> holders = run.cluster().world().runningOn(resource);
      assertFalse(holders.isEmpty() || holders.contains(lost), resource);
    }
    assertEquals(dc, dc(run));
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void theHealthyMajorityTakesChangesAfterARound(boolean hangs) {
    Simulation run = atRest(3);
    NodeName dc = dc(run);
    sicken(run.node(dc.value()), hangs);
    SimNode healthy = run.node(other(run, dc, dc).value());
    healthy.kill(Role.CIB);
    run.runFor(Duration.ofSeconds(20));
    run.chaos().client().change(healthy);
    run.runFor(Duration.ofSeconds(2));

    assertEquals(1, run.chaos().client().acknowledged());
    assertEquals(PlanStage.IDLE, stage(run.node(dc.value())));
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void twoNodesWorkWithoutATermUntilTheDiskIsBack(boolean hangs) {
    Simulation run = atRest(2);
    SimNode sick = run.node("n2");
    sicken(sick, hangs);
    run.chaos().client().change(run.node("n1"));
    run.runFor(Duration.ofSeconds(40));
    assertTrue(replica(run.node("n1")).proposals().isEmpty(), "the client waits");
    assertEquals(0, run.chaos().client().acknowledged());
    assertEquals(PlanStage.IDLE, stage(run.node(dc(run).value())));

    sick.disk().fill(false);
    sick.slowDisk(Duration.ZERO);
    run.converge(HANG);
    run.chaos().client().change(run.node("n1"));
    run.runFor(Duration.ofSeconds(5));
    assertEquals(1, run.chaos().client().acknowledged());
    assertEquals(0, run.cluster().world().fencings());
  }

  @Test
  void aFullDiskIsTriedOnceASecondHoweverManyChangesHaveFailed() {
    Simulation run = atRest(3);
    sicken(run.node("n3"), false);
    for (int i = 0; i < 40; i++) {
      run.chaos().client().change(run.node("n1"));
      run.runFor(Duration.ofMillis(310));
    }
    long before = run.cluster().story().count();
    run.runFor(Duration.ofSeconds(10));

    List<String> lines = run.cluster().story().text().lines().toList();
    long retries =
        lines.reversed().stream()
            .limit(run.cluster().story().count() - before)
            .filter(line -> line.contains("n3 cib StoringRetried"))
            .count();
    assertTrue(0 < retries && retries <= 10, retries + " retries in 10 s");
  }

  private static Simulation atRest(int nodes) {
    Simulation run = new Simulation(SimulationOptions.of(7, nodes).quiet());
    run.boot();
    run.runFor(Duration.ofSeconds(40));
    run.converge(SOON);
    return run;
  }

  /** A full simulated disk also fills the executor's journal, so starts fail on that node. */
  private static void makeFailedStartsFatal(SimNode by) {
    CibChange change =
        CibChange.of(
            new CibEdit.Modify(
                "crm_config", Element.of("nvpair", "id", "option-fatal", "value", "true"), false));
    by.handovers().offer(change);
    var _ = by.connect(Role.CIB).orElseThrow().requestAsync(CibEditCodec.write(change));
  }

  private static void sicken(SimNode node, boolean hangs) {
    if (hangs) {
      node.slowDisk(HANG);
    } else {
      node.disk().fill(true);
    }
  }

  private static CibState replica(SimNode node) {
    return node.state(Role.CIB, CibState.class).orElseThrow();
  }

  private static Optional<Office> coordination(SimNode node) {
    return node.state(Role.CONTROLLER, ControllerState.class).flatMap(ControllerState::dc);
  }

  private static PlanStage stage(SimNode node) {
    return node.state(Role.CONTROLLER, ControllerState.class).orElseThrow().planner().stage();
  }

  private static NodeName dc(Simulation run) {
    return run.nodes().values().stream()
        .filter(node -> coordination(node).filter(Office::quorate).isPresent())
        .findFirst()
        .orElseThrow()
        .name();
  }

  private static NodeName other(Simulation run, NodeName one, NodeName another) {
    return run.nodes().keySet().stream()
        .filter(node -> !node.equals(one) && !node.equals(another))
        .findFirst()
        .orElseThrow();
  }
}

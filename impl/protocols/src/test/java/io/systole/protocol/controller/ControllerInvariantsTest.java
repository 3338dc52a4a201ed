package io.systole.protocol.controller;

import static io.systole.protocol.controller.Samples.with;
import static io.systole.protocol.controller.TestCluster.node;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableSet;
import com.google.common.collect.ImmutableSortedMap;
import io.systole.cib.graph.TransitionGraph;
import io.systole.kernel.Epoch;
import io.systole.protocol.planning.PlanStage;
import io.systole.protocol.transition.TransitionRun;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Each invariant notices a state that breaks it. */
class ControllerInvariantsTest {
  private final ControllerState dc = RoutesTest.busy().dc().state();

  @Test
  void aRunningDcBreaksNone() {
    assertEquals(List.of(), ControllerInvariants.of(node(1)).broken(dc));
  }

  @Test
  void theInvariantsOfTheMachinesCount() {
    assertBreaks("Election", with(dc, "election.winner", Optional.of(node(4))));
    assertBreaks("Join", with(dc, "join.dc", Optional.of(node(2))));
    assertBreaks("Ledger", with(dc, "ledger.open", false));
    TransitionGraph graph = dc.transition().run().orElseThrow().graph();
    TransitionRun idle = TransitionRun.at(graph, ImmutableSortedMap.of(), Optional.empty());
    assertBreaks("Transition", with(dc, "transition.run", Optional.of(idle)));
  }

  @Test
  void theMachinesHaveToAgree() {
    Epoch later = new Epoch(9, node(1));
    ControllerState resigned = with(dc, "nodes.dcRound", Optional.empty());
    ControllerState idle = with(dc, "planner.stage", PlanStage.IDLE);

    assertBreaks("OneEpoch", with(dc, "election.seen", later));
    assertBreaks("CoordinatesItsCompleteRound", with(dc, "nodes.dcRound.epoch", later));
    assertBreaks("OnlyCoordinatorPlans", resigned);
    assertBreaks("OnlyCoordinatorHasLedger", resigned);
    assertBreaks("RunningMeansTransition", idle);
    assertBreaks(
        "UnsentOrdersAreOfTransition",
        with(idle, "ledger.writes.unsent", ImmutableSet.copyOf(dc.ledger().entries().keySet())));
    assertTrue(ControllerInvariants.of(node(2)).broken(dc).contains("OrdersAreForThisNode"));
  }

  private static void assertBreaks(String invariant, ControllerState state) {
    assertTrue(ControllerInvariants.of(node(1)).broken(state).contains(invariant), invariant);
  }
}

package io.systole.protocol.controller;

import static io.systole.protocol.controller.TestCluster.node;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSortedMap;
import io.systole.protocol.election.ElectionEvent;
import io.systole.protocol.join.JoinEvent;
import io.systole.protocol.nodes.NodesEvent;
import io.systole.protocol.operations.LedgerEvent;
import io.systole.protocol.planning.PlannerEvent;
import io.systole.protocol.transition.TransitionEvent;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class MachineStepTracerTest {
  private final ControllerState state = ControllerState.initial(node(1), Optional.empty());
  private final Machines machines =
      Machines.of(new ControllerConstants(node(1), ImmutableSortedMap.of(node(1), "1"), "run"));
  private final List<String> traced = new ArrayList<>();
  private final MachineStepTracer parts =
      new MachineStepTracer((part, _, _, _) -> traced.add(part));

  @Test
  void threeMachinesAreTracedEvenWhenTheyRefuse() {
    parts.step(machines.election(), state.election(), new ElectionEvent.VotesOverdue());
    parts.step(machines.join(), state.join(), new JoinEvent.Synchronised(state.seen()));
    parts.step(machines.transition(), state.transition(), new TransitionEvent.TransitionDropped());
    parts.step(machines.planner(), state.planner(), new PlannerEvent.BecameDc());

    assertEquals(List.of("Election", "Join", "Transition"), traced);
  }

  @Test
  void ledgerAndNodesAreTracedOnlyWhenTheyActOrChange() {
    parts.step(machines.ledger(), state.ledger(), new LedgerEvent.PlanDropped());
    parts.step(machines.nodes(), state.nodes(), new NodesEvent.SteppedDown());
    assertEquals(List.of(), traced);

    parts.step(
        machines.ledger(),
        state.ledger(),
        new LedgerEvent.LedgerOpened(ImmutableList.of(), ImmutableList.of()));
    parts.step(machines.nodes(), state.nodes(), new NodesEvent.VotingChanged(false, true));
    assertEquals(List.of("Ledger", "Nodes"), traced);
  }
}

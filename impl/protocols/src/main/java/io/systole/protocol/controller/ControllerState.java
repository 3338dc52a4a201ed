package io.systole.protocol.controller;

import io.systole.kernel.Epoch;
import io.systole.kernel.NodeName;
import io.systole.protocol.election.ElectionState;
import io.systole.protocol.join.JoinState;
import io.systole.protocol.leadership.LeadershipState;
import io.systole.protocol.leadership.Votes;
import io.systole.protocol.nodes.DcRound;
import io.systole.protocol.nodes.LocalDaemon;
import io.systole.protocol.nodes.NodesState;
import io.systole.protocol.nodes.ParticipationState;
import io.systole.protocol.operations.LedgerState;
import io.systole.protocol.operations.OrdersState;
import io.systole.protocol.planning.PlannerState;
import io.systole.protocol.planning.PlanningPreconditions;
import io.systole.protocol.proposals.ProposalQueue;
import io.systole.protocol.status.StatusState;
import io.systole.protocol.transition.TransitionState;
import java.util.Optional;

/** The states of a controller's machines. */
public record ControllerState(
    ElectionState election,
    JoinState join,
    ParticipationState participation,
    NodesState nodes,
    LeadershipState leadership,
    PlannerState planner,
    TransitionState transition,
    LedgerState ledger,
    OrdersState orders,
    StatusState status,
    ProposalQueue proposals) {

  /**
   * The state of a controller that has just started.
   *
   * @param stored which node holds whose vote, as read from disk; empty if unreadable
   */
  public static ControllerState initial(NodeName self, Optional<Votes> stored) {
    return new ControllerState(
        ElectionState.initial(self),
        JoinState.initial(self),
        ParticipationState.INITIAL,
        NodesState.INITIAL,
        LeadershipState.initial(stored),
        PlannerState.INITIAL,
        TransitionState.INITIAL,
        LedgerState.CLOSED,
        OrdersState.INITIAL,
        StatusState.INITIAL,
        ProposalQueue.NONE);
  }

  /** The greatest epoch that this controller knows of. */
  public Epoch seen() {
    return join.seen();
  }

  /** The DC's round. Present only if this node is the DC of a complete round. */
  public Optional<DcRound> dc() {
    return nodes.dcRound();
  }

  /** Whether this node is the DC, runs no plan, and has no reason to ask for one. */
  public boolean isRestingDc() {
    return dc().filter(dcRound -> dcRound.fencing().isEmpty()).isPresent()
        && planner.rests(readiness());
  }

  PlanningPreconditions readiness() {
    return new PlanningPreconditions(
        ledger.open(),
        dc().filter(DcRound::held).isPresent(),
        participation.has(LocalDaemon.SCHEDULER),
        proposals.isSettledIn(status.cib()));
  }
}

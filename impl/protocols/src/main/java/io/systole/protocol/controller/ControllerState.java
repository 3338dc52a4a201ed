package io.systole.protocol.controller;

import io.systole.kernel.Epoch;
import io.systole.kernel.NodeName;
import io.systole.protocol.election.ElectionState;
import io.systole.protocol.join.JoinState;
import io.systole.protocol.transition.TransitionState;
import java.util.Optional;

/**
 * All that a node's controller knows.
 *
 * @param daemons of this node
 * @param orders that this node was given
 * @param proposals that are on their way into the CIB
 * @param nodes of the other nodes, as remembered
 * @param leadership of this node among the others, as remembered
 * @param dc if this node is the DC of a complete round
 * @param earlyFencing what this node has requested before its round was complete
 * @param health the faults of this node
 */
public record ControllerState(
    ElectionState election,
    JoinState join,
    TransitionState transition,
    LocalDaemons daemons,
    MemberOrders orders,
    ProposalQueue proposals,
    NodeTracker nodes,
    LeadershipHistory leadership,
    Optional<DcState> dc,
    EarlyFencing earlyFencing,
    OwnHealth health) {

  /** A controller that has just started on a node that has stored no votes. */
  public static ControllerState initial(NodeName self) {
    return initial(self, Optional.of(Votes.NONE));
  }

  /**
   * A controller that has just started.
   *
   * @param stored the votes on stable storage; empty if they can't be read
   */
  public static ControllerState initial(NodeName self, Optional<Votes> stored) {
    return new ControllerState(
        ElectionState.initial(self),
        JoinState.initial(self),
        TransitionState.INITIAL,
        LocalDaemons.NONE,
        MemberOrders.NONE,
        ProposalQueue.NONE,
        NodeTracker.NONE,
        LeadershipHistory.NONE.with(VoteLedger.of(stored)),
        Optional.empty(),
        EarlyFencing.NONE,
        OwnHealth.NONE);
  }

  /** The greatest epoch that this controller knows of. */
  public Epoch seen() {
    return join.seen();
  }

  /** Whether this node is the DC, runs no plan, and has no reason to ask for one. */
  public boolean isRestingDc() {
    return SchedulerRequests.rests(this);
  }

  ControllerState withElection(ElectionState next) {
    return new ControllerState(
        next,
        join,
        transition,
        daemons,
        orders,
        proposals,
        nodes,
        leadership,
        dc,
        earlyFencing,
        health);
  }

  ControllerState withJoin(JoinState next) {
    return new ControllerState(
        election,
        next,
        transition,
        daemons,
        orders,
        proposals,
        nodes,
        leadership,
        dc,
        earlyFencing,
        health);
  }

  ControllerState withTransition(TransitionState next) {
    return new ControllerState(
        election,
        join,
        next,
        daemons,
        orders,
        proposals,
        nodes,
        leadership,
        dc,
        earlyFencing,
        health);
  }

  ControllerState withDaemons(LocalDaemons next) {
    return new ControllerState(
        election,
        join,
        transition,
        next,
        orders,
        proposals,
        nodes,
        leadership,
        dc,
        earlyFencing,
        health);
  }

  ControllerState withOrders(MemberOrders next) {
    return new ControllerState(
        election,
        join,
        transition,
        daemons,
        next,
        proposals,
        nodes,
        leadership,
        dc,
        earlyFencing,
        health);
  }

  ControllerState withProposals(ProposalQueue next) {
    return new ControllerState(
        election,
        join,
        transition,
        daemons,
        orders,
        next,
        nodes,
        leadership,
        dc,
        earlyFencing,
        health);
  }

  ControllerState withNodes(NodeTracker next) {
    return new ControllerState(
        election,
        join,
        transition,
        daemons,
        orders,
        proposals,
        next,
        leadership,
        dc,
        earlyFencing,
        health);
  }

  ControllerState withLeadership(LeadershipHistory next) {
    return new ControllerState(
        election,
        join,
        transition,
        daemons,
        orders,
        proposals,
        nodes,
        next,
        dc,
        earlyFencing,
        health);
  }

  ControllerState withDc(DcState next) {
    return new ControllerState(
        election,
        join,
        transition,
        daemons,
        orders,
        proposals,
        nodes,
        leadership,
        Optional.of(next),
        earlyFencing,
        health);
  }

  /** The state of a controller that is not the DC. */
  ControllerState withoutDc() {
    return new ControllerState(
        election,
        join,
        transition,
        daemons,
        orders,
        proposals,
        nodes,
        leadership,
        Optional.empty(),
        earlyFencing,
        health);
  }

  ControllerState withEarlyFencing(EarlyFencing next) {
    return new ControllerState(
        election,
        join,
        transition,
        daemons,
        orders,
        proposals,
        nodes,
        leadership,
        dc,
        next,
        health);
  }

  ControllerState withHealth(OwnHealth next) {
    return new ControllerState(
        election,
        join,
        transition,
        daemons,
        orders,
        proposals,
        nodes,
        leadership,
        dc,
        earlyFencing,
        next);
  }
}

package io.systole.protocol.controller;

import static io.systole.kernel.Invariants.invariant;

import io.systole.kernel.Invariants;
import io.systole.kernel.NodeName;
import io.systole.protocol.election.ElectionInvariants;
import io.systole.protocol.join.JoinInvariants;
import io.systole.protocol.join.JoinRound;
import io.systole.protocol.join.JoinState;
import io.systole.protocol.nodes.DcRound;
import io.systole.protocol.operations.LedgerInvariants;
import io.systole.protocol.planning.PlanStage;
import io.systole.protocol.transition.TransitionInvariants;

/** The invariants of a controller. */
public final class ControllerInvariants {

  private ControllerInvariants() {}

  /** The invariants of the node {@code self}, including those of the controller's machines. */
  public static Invariants<ControllerState> of(NodeName self) {
    Invariants<JoinState> join = JoinInvariants.of(self);
    return Invariants.of(
        invariant(
            "Election", ControllerState::election, e -> ElectionInvariants.ALL.broken(e).isEmpty()),
        invariant("Join", ControllerState::join, j -> join.broken(j).isEmpty()),
        invariant(
            "Transition",
            ControllerState::transition,
            t -> TransitionInvariants.ALL.broken(t).isEmpty()),
        invariant("OneEpoch", s -> s.election().seen().equals(s.join().seen())),
        invariant(
            "CoordinatesItsCompleteRound",
            s ->
                s.dc().isEmpty()
                    || s.dc()
                        .map(DcRound::epoch)
                        .equals(s.join().completed().map(JoinRound::epoch))),
        invariant(
            "OnlyCoordinatorPlans",
            s -> s.dc().isEmpty() == (s.planner().stage() == PlanStage.OFF)),
        invariant("OnlyCoordinatorHasLedger", s -> s.dc().isPresent() || !s.ledger().open()),
        invariant(
            "RunningMeansTransition",
            s -> s.planner().isRunning() == s.transition().run().isPresent()),
        invariant("Ledger", ControllerState::ledger, l -> LedgerInvariants.ALL.broken(l).isEmpty()),
        invariant(
            "UnsentOrdersAreOfTransition",
            s ->
                s.planner().isRunning()
                    || (s.ledger().waiting().isEmpty() && s.ledger().writes().unsent().isEmpty())),
        invariant(
            "OrdersAreForThisNode",
            ControllerState::orders,
            orders -> orders.outstanding().values().stream().allMatch(o -> o.to().equals(self))));
  }
}

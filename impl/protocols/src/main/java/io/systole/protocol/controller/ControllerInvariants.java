package io.systole.protocol.controller;

import static io.systole.kernel.Invariants.invariant;

import io.systole.kernel.Invariants;
import io.systole.kernel.NodeName;
import io.systole.protocol.election.ElectionInvariants;
import io.systole.protocol.join.JoinInvariants;
import io.systole.protocol.join.JoinRound;
import io.systole.protocol.join.JoinState;
import io.systole.protocol.operations.LedgerInvariants;
import io.systole.protocol.transition.TransitionInvariants;
import java.util.function.Predicate;

/** The invariants of a controller. */
public final class ControllerInvariants {

  private ControllerInvariants() {}

  /** The conditions on states of the node {@code self}, with those of the machines within. */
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
        invariant("CoordinatesItsCompleteRound", ofDc((s, dc) -> coordinatesRound(s, dc))),
        invariant("OnlyCoordinatorRuns", s -> s.transition().run().isEmpty() || s.dc().isPresent()),
        invariant(
            "RunningMeansTransition",
            ofDc((s, dc) ->
                (dc.stage() == DcState.Stage.RUNNING) == s.transition().run().isPresent())),
        invariant("Ledger", ofDc((s, dc) -> LedgerInvariants.ALL.broken(dc.ledger()).isEmpty())),
        invariant(
            "UnsentOrdersAreOfTransition",
            ofDc((s, dc) ->
                dc.stage() == DcState.Stage.RUNNING
                    || (dc.ledger().waiting().isEmpty()
                        && dc.ledger().writes().unsent().isEmpty()))),
        invariant(
            "OrdersAreForThisNode",
            ControllerState::orders,
            orders -> orders.outstanding().values().stream().allMatch(o -> o.to().equals(self))));
  }

  private interface OfDc {
    boolean holds(ControllerState state, DcState dc);
  }

  private static Predicate<ControllerState> ofDc(OfDc condition) {
    return state -> state.dc().stream().allMatch(dc -> condition.holds(state, dc));
  }

  private static boolean coordinatesRound(ControllerState state, DcState dc) {
    return state.join().completed().map(JoinRound::epoch).filter(dc.epoch()::equals).isPresent();
  }
}

package io.systole.protocol.controller;

import io.systole.cib.options.ClusterOption;
import io.systole.kernel.View;
import io.systole.protocol.election.ElectionEvent;
import io.systole.protocol.election.ElectionPhase;
import io.systole.protocol.election.ElectionState;
import io.systole.protocol.election.Round;
import io.systole.protocol.join.JoinStage;
import io.systole.protocol.leadership.LeadershipEvent;
import io.systole.protocol.nodes.NodesEvent;
import io.systole.protocol.nodes.ParticipationEvent;
import io.systole.protocol.nodes.Service;
import io.systole.protocol.operations.LedgerEvent;
import io.systole.protocol.planning.PlannerEvent;
import io.systole.protocol.planning.PlannerState;
import io.systole.protocol.status.ProposalsEvent;
import io.systole.protocol.status.StatusEvent;
import java.util.Optional;

/** After each event, shows the machines what the others have become. */
final class Observations {

  private Observations() {}

  static void after(Router to, ControllerEvent event, ControllerState before) {
    if (concernsOrdersOnly(event)) {
      flush(to);
      return;
    }
    to.then(facts -> ofEarlyFencing(to, before, facts.state()));
    ofRound(to);
    to.status.send(new StatusEvent.DevicesDue());
    ofPlan(to);
    ask(to, /* early= */ true);
    to.status.send(new StatusEvent.AttributesDue());
    to.status.send(new StatusEvent.FaultsDue());
    flush(to);
    ask(to, /* early= */ false);
    to.nodes.sendIfAny(facts -> votingChanged(before.election(), facts.state().election()));
  }

  /** These events are the most frequent, and change only the orders and the waiting results. */
  private static boolean concernsOrdersOnly(ControllerEvent event) {
    return event instanceof ControllerEvent.Executed
        || event
            instanceof ControllerEvent.MessageDelivered(_, ControllerMessage.OperationOrdered _);
  }

  /**
   * A new plan withdraws the orders that are not sent, so it must still find the lost node
   * unfenced. This comes first, since the result of the fencing may open an epoch.
   */
  private static void ofEarlyFencing(Router to, ControllerState before, ControllerState now) {
    if (now.nodes().early().target().isEmpty()) {
      return;
    }
    // If this event has sent the first orders, those that have come meanwhile do not count.
    if (before.ledger().writes().unsent().isEmpty()) {
      dispatch(to);
    }
    to.nodes.sendIfAny(facts ->
        Optional.of(new NodesEvent.PlanStarted()).filter(_ -> hasSentOrders(facts.state())));
  }

  private static boolean hasSentOrders(ControllerState state) {
    PlannerState planner = state.planner();
    return planner.isRunning()
        ? !state.ledger().writes().underWay() && !state.proposals().holdsUpkeep()
        : planner.rests(state.readiness());
  }

  private static void ofRound(Router to) {
    to.nodes.sendIfAny(Observations::termEnded);
    to.nodes.sendWith(facts ->
        new NodesEvent.JoinObserved(
            facts.round(),
            facts.state().join().offer(),
            facts.members(),
            facts.has(Service.FENCER)));
    to.participation.sendIfAny(Observations::epochJoined);
    to.leadership.sendWith(
        facts -> new LeadershipEvent.OfferObserved(facts.state().join().offer()));
    reviewTerm(to);
    to.leadership.sendIfAny(facts ->
        facts
            .round(JoinStage.SYNCHRONISING)
            .map(round -> new LeadershipEvent.SynchronisationObserved(round, facts.roundFacts())));
    to.election.sendIfAny(facts ->
        Optional.of(facts.seen())
            .filter(seen -> facts.state().election().seen().compareTo(seen) < 0)
            .map(ElectionEvent.EpochSeen::new));
  }

  private static Optional<ParticipationEvent> epochJoined(Facts facts) {
    boolean quorate = facts.view().filter(View::quorate).isPresent();
    return facts
        .state()
        .join()
        .offer()
        .map(epoch -> new ParticipationEvent.EpochJoined(epoch, quorate));
  }

  private static Optional<NodesEvent> termEnded(Facts facts) {
    ControllerState state = facts.state();
    return facts
        .round()
        .filter(
            round -> !state.status().replica().synchronised() && !state.nodes().early().isOf(round))
        .map(round ->
            new NodesEvent.TermEnded(
                round,
                state.join().held().map(held -> held.summary().term().number()).orElse(-1L),
                facts.view().flatMap(facts.cib()::certainLoss),
                facts.situation()));
  }

  /** This may open an epoch. */
  static void reviewTerm(Router to) {
    to.leadership.sendIfAny(facts ->
        facts
            .state()
            .dc()
            .filter(dcRound ->
                facts.round().isPresent()
                    && facts.state().leadership().isProvisional(dcRound.epoch()))
            .map(dcRound ->
                new LeadershipEvent.RoundObserved(
                    dcRound.epoch(), dcRound.members(), facts.roundFacts())));
  }

  private static void ofPlan(Router to) {
    to.planner.sendIfAny(facts ->
        Optional.of(new PlannerEvent.CibCaughtUp())
            .filter(_ ->
                facts.state().dc().isPresent()
                    && !facts.state().ledger().open()
                    && facts.state().proposals().isAcceptedIn(facts.state().status().cib())));
    dispatch(to);
    to.planner.sendIfAny(facts ->
        facts
            .state()
            .transition()
            .run()
            .map(run ->
                new PlannerEvent.RunObserved(
                    run.started(), facts.state().ledger().writes().underWay())));
  }

  /** Lets the ledger admit the orders that have a place. */
  static void dispatch(Router to) {
    to.ledger.sendIfAny(facts ->
        facts
            .state()
            .dc()
            .map(dcRound ->
                new LedgerEvent.DispatchDue(
                    facts.cib().limits(dcRound), facts.state().status().capacity().nowSeconds())));
  }

  private static void ask(Router to, boolean early) {
    to.planner.sendIfAny(facts ->
        Optional.of(facts.state())
            .filter(state -> state.planner().wantsToAsk())
            .map(state ->
                new PlannerEvent.AskDue(
                    state.readiness(),
                    facts.options().duration(ClusterOption.TRANSITION_DELAY).isPositive(),
                    early)));
  }

  private static void flush(Router to) {
    to.proposals.sendWith(facts ->
        new ProposalsEvent.FlushDue(
            facts.has(Service.CIB) && facts.state().status().replica().synchronised()));
  }

  private static Optional<NodesEvent> votingChanged(ElectionState before, ElectionState after) {
    Optional<Round> old = before.round().filter(_ -> before.phase() == ElectionPhase.VOTING);
    Optional<Round> young = after.round().filter(_ -> after.phase() == ElectionPhase.VOTING);
    return old.equals(young)
        ? Optional.empty()
        : Optional.of(new NodesEvent.VotingChanged(old.isPresent(), young.isPresent()));
  }
}

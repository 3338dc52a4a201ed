package io.systole.protocol.controller;

import io.systole.cib.options.ClusterOption;
import io.systole.kernel.View;
import io.systole.protocol.election.ElectionEvent;
import io.systole.protocol.election.ElectionPhase;
import io.systole.protocol.election.ElectionState;
import io.systole.protocol.election.Round;
import io.systole.protocol.join.JoinStage;
import io.systole.protocol.leadership.LeadershipEvent;
import io.systole.protocol.nodes.LocalDaemon;
import io.systole.protocol.nodes.NodesEvent;
import io.systole.protocol.nodes.ParticipationEvent;
import io.systole.protocol.operations.LedgerEvent;
import io.systole.protocol.planning.PlannerEvent;
import io.systole.protocol.planning.PlannerState;
import io.systole.protocol.proposals.ProposalsEvent;
import io.systole.protocol.status.LostNodeReader;
import java.util.Optional;

/**
 * After each event, passes each machine the new state of the other machines, in ten steps. Each
 * step reads the state only after all effects of the previous step have been routed.
 *
 * <p>No specification defines the sequence of the steps or their conditions. {@code RoutesTest}
 * checks the sequence.
 */
final class AfterEventSteps {

  private AfterEventSteps() {}

  static void after(Router to, ControllerEvent event, ControllerState before) {
    if (concernsOrdersOnly(event)) {
      flush(to);
      return;
    }
    // 1. Release the result of an early fencing, if ofEarlyFencing has held it back long enough.
    // This step comes first because handling the result may begin a new epoch.
    to.then(facts -> ofEarlyFencing(to, before, facts.state()));
    // 2. Pass the progress of the current round to the machines. The machines may then begin a new
    // epoch or end the DC's round. So this step precedes all steps that use the epoch.
    ofRound(to);
    // 3. Send the fencer its devices under the current epoch, before a plan can request a fencing.
    to.status.sendIfAny(facts -> facts.cib().devicesDue());
    // 4. Let a new DC take over the ledger, admit waiting orders, and end a plan that can't go on.
    // Steps 5 and 9 ask the scheduler only after that takeover, and only while no plan runs.
    ofPlan(to);
    // 5. Ask the scheduler early if constant attribute changes have kept the DC from planning.
    // After step 6, the DC would have to wait for yet another write of the attributes.
    ask(to, /* early= */ true);
    // 6. Copy the attributes into the CIB. If this step writes, step 7 waits until the write is
    // done. Attributes go first, because plans depend on them.
    to.status.sendIfAny(facts -> facts.cib().attributesDue());
    // 7. Record in the CIB why each faulty node cannot run operations.
    to.nodes.sendIfAny(facts -> facts.cib().faultsObserved());
    // 8. Propose the CIB edits that the event and steps 1 to 7 have produced. An edit from a later
    // step would wait for the next event, which may never come.
    flush(to);
    // 9. Ask the scheduler. If steps 6 and 7 have edited the CIB, planning waits for the edits.
    ask(to, /* early= */ false);
    // 10. Time how long peers take to vote. This is last, as steps 1 and 2 may call an election.
    to.nodes.sendIfAny(facts -> votingChanged(before.election(), facts.state().election()));
  }

  /** Whether the event is an order or a result. These frequent events run only step 8. */
  private static boolean concernsOrdersOnly(ControllerEvent event) {
    return event instanceof ControllerEvent.Executed
        || event
            instanceof ControllerEvent.MessageDelivered(_, ControllerMessage.OperationOrdered _);
  }

  /**
   * Delays the result of an early fencing until the plan has sent its first orders. The result
   * causes a new plan, and a new plan would withdraw the unsent orders.
   */
  private static void ofEarlyFencing(Router to, ControllerState before, ControllerState now) {
    if (now.nodes().early().target().isEmpty()) {
      return;
    }
    // The fencing's result has to wait until all admitted orders are sent. While some are still
    // unsent, admit no more, because each new order would prolong that wait.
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

  /**
   * Passes the progress of the current round to the machines. The election machine comes last,
   * because it must learn of any epoch that another machine begins.
   */
  private static void ofRound(Router to) {
    to.nodes.sendIfAny(AfterEventSteps::termEnded);
    to.nodes.sendWith(facts ->
        new NodesEvent.JoinObserved(
            facts.round(),
            facts.state().join().offer(),
            facts.members(),
            facts.has(LocalDaemon.FENCER)));
    to.participation.sendIfAny(AfterEventSteps::epochJoined);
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

  private static Optional<ParticipationEvent> epochJoined(MachineFactCollector facts) {
    boolean quorate = facts.view().filter(View::quorate).isPresent();
    return facts
        .state()
        .join()
        .offer()
        .map(epoch -> new ParticipationEvent.EpochJoined(epoch, quorate));
  }

  private static Optional<NodesEvent> termEnded(MachineFactCollector facts) {
    ControllerState state = facts.state();
    return facts
        .round()
        .filter(
            round -> !state.status().replica().synchronised() && !state.nodes().early().isOf(round))
        .map(round ->
            new NodesEvent.TermEnded(
                round,
                state.join().held().map(held -> held.summary().term().number()).orElse(-1L),
                LostNodeReader.read(state.status(), facts.view().orElseThrow()),
                facts.situation()));
  }

  /** Decides again whether the round can begin a term. A changed decision starts a new round. */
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

  static void dispatch(Router to) {
    to.ledger.sendIfAny(facts ->
        facts
            .state()
            .dc()
            .map(_ ->
                new LedgerEvent.DispatchDue(
                    facts.cib().limits(), facts.state().status().capacity().nowSeconds())));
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
            facts.has(LocalDaemon.CIB) && facts.state().status().replica().synchronised()));
  }

  private static Optional<NodesEvent> votingChanged(ElectionState before, ElectionState after) {
    Optional<Round> old = before.round().filter(_ -> before.phase() == ElectionPhase.VOTING);
    Optional<Round> young = after.round().filter(_ -> after.phase() == ElectionPhase.VOTING);
    return old.equals(young)
        ? Optional.empty()
        : Optional.of(new NodesEvent.VotingChanged(old.isPresent(), young.isPresent()));
  }
}

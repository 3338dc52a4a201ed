package io.systole.protocol.controller;

import com.google.common.collect.ImmutableSortedSet;
import io.systole.cib.Cib;
import io.systole.cib.graph.TransitionKey;
import io.systole.kernel.ComposedMachine;
import io.systole.kernel.Epoch;
import io.systole.kernel.NodeName;
import io.systole.kernel.SortedCollections;
import io.systole.kernel.Step;
import io.systole.kernel.View;
import io.systole.protocol.election.Election;
import io.systole.protocol.election.ElectionConstants;
import io.systole.protocol.election.ElectionEvent;
import io.systole.protocol.join.Join;
import io.systole.protocol.join.JoinConstants;
import io.systole.protocol.join.JoinEvent;
import io.systole.protocol.join.JoinMessage;
import io.systole.protocol.join.JoinPhase;
import io.systole.protocol.join.JoinRound;
import io.systole.protocol.join.JoinTimer;
import io.systole.protocol.operations.Ledger;
import io.systole.protocol.operations.LedgerEvent;
import io.systole.protocol.transition.Transition;
import java.util.Optional;

/**
 * All that the controller of a node decides. It is composed of the machines of the election, of the
 * join sequence, of the transition and of the ledger; what lies between them has a class for each
 * decision.
 *
 * <p>After each event everything that should be so by now is made so: the fencer has the newest
 * devices, the CIB has the attributes, what waits is proposed, and the scheduler is asked if there
 * is a reason.
 */
public final class Controller
    implements ComposedMachine<ControllerState, ControllerEvent, ControllerEffect> {

  private final ControllerConstants constants;
  private final StepContext.Machines machines;

  public Controller(ControllerConstants constants) {
    this.constants = constants;
    this.machines =
        new StepContext.Machines(
            new Election(
                new ElectionConstants(
                    constants.self(), ImmutableSortedSet.copyOf(constants.nodes().keySet()))),
            new Join(new JoinConstants(constants.self(), ControllerConstants.MESSAGE_VERSION)),
            new Transition(),
            new Ledger());
  }

  @Override
  public Step<ControllerState, ControllerEffect> step(
      ControllerState state, ControllerEvent event, Parts parts) {
    if (state.orders().left()) {
      return Step.refuse(state, ControllerRefusal.LEFT);
    }
    StepContext step = new StepContext(constants, machines, state, parts);
    handle(step, event);
    if (concernsOrdersOnly(event)) {
      CibProposer.flush(step);
    } else {
      settle(step);
    }
    SilentMembers.watch(step, state.election());
    return step.end();
  }

  /** These events are the most frequent, and change only the orders and the waiting results. */
  private static boolean concernsOrdersOnly(ControllerEvent event) {
    return event instanceof ControllerEvent.Executed
        || event
            instanceof ControllerEvent.MessageDelivered(_, ControllerMessage.OperationOrdered _);
  }

  private static void handle(StepContext step, ControllerEvent event) {
    switch (event) {
      case ControllerEvent.ViewChanged changed -> viewChanged(step, changed.view());
      case ControllerEvent.MessageDelivered delivered ->
          delivered(step, delivered.sender(), delivered.message());
      case ControllerEvent.EpochSeen seen -> epochSeen(step, seen.epoch());
      case ControllerEvent.EpochRefused(Epoch refused, Epoch known) -> {
        epochSeen(step, known);
        step.stepJoin(new JoinEvent.RoundRefused(refused));
      }
      case ControllerEvent.TimerFired fired -> fired(step, fired.timer());
      case ControllerEvent.Connected connected -> connected(step, connected.service());
      case ControllerEvent.Disconnected gone -> disconnected(step, gone.service());
      case ControllerEvent.CibChanged changed -> cibChanged(step, changed);
      case ControllerEvent.CibStateChanged changed -> cibStateChanged(step, changed);
      case ControllerEvent.CibSynchronised done ->
          step.stepJoin(new JoinEvent.Synchronised(done.epoch()));
      case ControllerEvent.CibSynchroniseFailed failed -> {
        LeadershipRules.failed(step);
        step.stepJoin(new JoinEvent.SynchroniseFailed(failed.epoch()));
      }
      case ControllerEvent.DiskChanged changed -> SickNodes.diskChanged(step, changed.fault());
      case ControllerEvent.NoticesChanged changed ->
          SickNodes.noticesChanged(step, changed.notices());
      case ControllerEvent.CibRoundRefused refused ->
          step.stepJoin(new JoinEvent.RoundRefused(refused.epoch()));
      case ControllerEvent.NodesListed listed -> NodeList.read(step, listed.list());
      case ControllerEvent.VotesStored stored -> VoteHandover.stored(step, stored.votes());
      case ControllerEvent.VotesNotStored _ -> VoteHandover.notStored(step);
      case ControllerEvent.ChangesHeld held -> DeviceCorrection.held(step, held.cib());
      case ControllerEvent.EditsAccepted accepted -> CibProposer.accepted(step, accepted);
      case ControllerEvent.EditsRefused refused -> CibProposer.refused(step, refused);
      case ControllerEvent.Scheduled answer -> SchedulerRequests.answered(step, answer);
      case ControllerEvent.ScheduleFailed failed -> SchedulerRequests.failed(step, failed.number());
      case ControllerEvent.Executed executed -> MemberOperations.executed(step, executed);
      case ControllerEvent.ExecuteRefused refused -> MemberOperations.refused(step, refused);
      case ControllerEvent.OrderOutdated late -> MemberOperations.outdated(step, late.key());
      case ControllerEvent.OperationCancelled done -> MemberOperations.cancelled(step, done.key());
      case ControllerEvent.ResourceForgotten done ->
          MemberOperations.forgotten(step, done.key(), done.resource());
      case ControllerEvent.HistoryTold told -> MemberOperations.historyTold(step, told.history());
      case ControllerEvent.FenceEnded ended -> EarlyFencing.ended(step, ended);
      case ControllerEvent.EarlyFencingDeclined declined -> EarlyFencing.declined(step, declined);
      case ControllerEvent.FencingHeard heard -> fencingHeard(step, heard);
      case ControllerEvent.ConfirmedOff(NodeName node) -> LeadershipRules.confirmedOff(step, node);
      case ControllerEvent.FencingsRemembered past -> RestlessNodes.remember(step, past);
      case ControllerEvent.AttributeChanged changed -> attributeChanged(step, changed);
      case ControllerEvent.AttributesTold told -> attributesTold(step, told);
      case ControllerEvent.LeaveRequested requested ->
          NodeShutdown.requested(step, requested.nowSeconds());
    }
  }

  private static void viewChanged(StepContext step, View view) {
    DcLifecycle.stop(step);
    step.set(step.state().withHealth(step.state().health().withGroups(true)));
    LeadershipRules.viewChanged(step, view);
    if (step.state().join().view().filter(old -> old.quorate() != view.quorate()).isPresent()) {
      step.set(step.state().withDaemons(step.state().daemons().pushingAnew()));
    }
    MissingControllers.viewChanged(step, view);
    VoteHandover.enter(step);
    step.stepJoin(new JoinEvent.ViewChanged(view));
    step.stepElection(new ElectionEvent.ViewChanged(view));
  }

  private static void delivered(StepContext step, NodeName sender, ControllerMessage message) {
    switch (message) {
      case ControllerMessage.ElectionSaid said ->
          step.stepElection(new ElectionEvent.VoteDelivered(sender, said.vote()));
      case ControllerMessage.JoinSaid said -> joinSaid(step, sender, said);
      case ControllerMessage.VotesMoved moved ->
          VoteHandover.received(step, sender, Optional.of(moved.report()));
      case ControllerMessage.OperationOrdered order ->
          MemberOperations.ordered(step, sender, order);
      case ControllerMessage.OrderWitnessed witnessed ->
          MigrationWitness.delivered(step, sender, witnessed);
      case ControllerMessage.OrderEnded ended -> ActionResults.orderEnded(step, ended);
      case ControllerMessage.ShutdownOrdered order -> NodeShutdown.ordered(step, sender, order);
    }
  }

  private static void joinSaid(StepContext step, NodeName sender, ControllerMessage.JoinSaid said) {
    JoinMessage message = said.message();
    if (message instanceof JoinMessage.JoinRequest) {
      // The last request lets the DC count the votes.
      VoteHandover.received(step, sender, said.report());
    }
    if (message instanceof JoinMessage.JoinConfirm) {
      MissingControllers.confirmed(step, sender);
    }
    Optional<Epoch> missed = missedRound(step, sender, message);
    step.stepJoin(
        message instanceof JoinMessage.JoinRequest request && step.bars(sender)
            ? new JoinEvent.RequestDeclined(sender, request, Admission.REASON)
            : new JoinEvent.MessageDelivered(sender, message));
    missed.ifPresent(round -> step.stepJoin(new JoinEvent.RoundWanted(round)));
    if (message instanceof JoinMessage.JoinAck ack) {
      LeadershipRules.acknowledged(step, ack, said.keepers());
    }
  }

  /** The round that has left the sender behind, if this is its late answer. It needs a new one. */
  private static Optional<Epoch> missedRound(
      StepContext step, NodeName sender, JoinMessage message) {
    return step.state()
        .join()
        .completed()
        .filter(round -> round.phase(sender) == JoinPhase.NONE)
        .map(JoinRound::epoch)
        .filter(epoch ->
            (message instanceof JoinMessage.JoinRequest request && request.epoch().equals(epoch))
                || message.equals(new JoinMessage.JoinConfirm(epoch)));
  }

  private static void epochSeen(StepContext step, Epoch epoch) {
    step.stepJoin(new JoinEvent.EpochSeen(epoch));
  }

  private static void fired(StepContext step, Timer timer) {
    switch (timer.kind()) {
      case DEADTIME -> step.stepElection(new ElectionEvent.DeadtimePassed());
      case VOTES -> step.stepElection(new ElectionEvent.VotesOverdue());
      case OFFER -> step.stepJoin(new JoinEvent.TimerFired(JoinTimer.OFFER));
      case INTEGRATION -> step.stepJoin(new JoinEvent.TimerFired(JoinTimer.INTEGRATION));
      case FINALIZATION -> step.stepJoin(new JoinEvent.TimerFired(JoinTimer.FINALIZATION));
      case JOIN_RETRY -> step.stepJoin(new JoinEvent.TimerFired(JoinTimer.RETRY));
      case FENCING -> FencingEffectHandler.overdue(step, new NodeName(timer.subject()));
      case OPERATION -> step.stepLedger(new LedgerEvent.DeadlinePassed(keyOf(timer)));
      case PENDING_ENTRY -> PendingEntries.due(step, keyOf(timer));
      case TRANSITION_DELAY -> SchedulerRequests.delayPassed(step);
      case RETURN_HOLD -> DcLifecycle.released(step);
      case RETURN_LIMIT -> MissingControllers.giveUp(step, new NodeName(timer.subject()));
      case FENCING_RETRY -> SchedulerRequests.due(step, "a fencing that failed is tried again");
      case DEVICE_RETRY -> DeviceRetries.due(step, timer.subject());
      case HANDOVER -> VoteHandover.overdue(step);
      case PROPOSAL_RETRY -> CibProposer.rested(step);
      case SCHEDULE_RETRY -> SchedulerRequests.due(step, "the last attempt led to nothing");
      case RECHECK -> SchedulerRequests.recheckDue(step);
      case SHUTDOWN_ESCALATION -> NodeShutdown.escalated(step);
      case DAEMON_LIMIT -> Participation.overdue(step, Service.valueOf(timer.subject()));
      case SYNCHRONISATION -> SilentMembers.synchronisationOverdue(step);
      case SILENCE -> SilentMembers.overdue(step);
      case LAST_CALL -> SilentMembers.fence(step);
      case GATHERING -> ResultGathering.release(step);
      case DISK_GRACE -> LeadershipRules.endTermWithoutDisks(step);
    }
  }

  private static TransitionKey keyOf(Timer timer) {
    return TransitionKey.parse(timer.subject()).orElseThrow();
  }

  private static void connected(StepContext step, Service service) {
    step.set(step.state().withDaemons(step.state().daemons().with(service)));
    Participation.connected(step, service);
    switch (service) {
      case CIB -> CibProposer.rested(step);
      case EXECUTOR -> MemberOperations.connected(step);
      case FENCER -> FencingEffectHandler.askAgain(step, _ -> true);
      case ATTRIBUTES -> NodeShutdown.announce(step);
      case SCHEDULER -> {}
    }
  }

  private static void disconnected(StepContext step, Service service) {
    step.set(step.state().withDaemons(step.state().daemons().without(service)));
    Participation.await(step, service);
    switch (service) {
      case CIB -> {
        CibProposer.lost(step);
        SickNodes.diskChanged(step, Optional.empty());
        SickNodes.noticesChanged(step, ReplicaNotices.NONE);
        step.stepJoin(new JoinEvent.CibLost());
        // Only the request under way can fail; at any other point of the round this is refused.
        Optional<Epoch> round = step.state().join().round().map(JoinRound::epoch);
        round.ifPresent(epoch -> step.stepJoin(new JoinEvent.SynchroniseFailed(epoch)));
      }
      case SCHEDULER -> SchedulerRequests.lost(step);
      case FENCER -> step.changeAdmission(old -> old.abandoned(old.awaited().keySet()));
      case EXECUTOR, ATTRIBUTES -> {}
    }
  }

  private static void cibChanged(StepContext step, ControllerEvent.CibChanged changed) {
    Cib before = step.state().daemons().cib();
    step.set(
        step.state()
            .withDaemons(step.state().daemons().holding(changed.cib(), changed.nowSeconds())));
    CibProposer.cibChanged(step, before, changed.cib());
    NodeListing.cibChanged(step, before, changed.cib());
    CleanedFailures.cibChanged(step, before, changed.cib());
    DeletedResources.cibChanged(step, before, changed.cib());
    step.changeDc(dc -> dc.with(dc.links().at(changed.nowSeconds())));
    ActionResults.cibChanged(step, before, changed.cib());
  }

  private static void attributeChanged(StepContext step, ControllerEvent.AttributeChanged changed) {
    TransientAttributesWriter.changed(step, changed.node(), changed.name(), changed.value());
    SickNodes.attributeChanged(step, changed);
    if (changed.value().isEmpty()) {
      FailureCounter.cleared(step, changed.node(), changed.name());
    }
  }

  private static void attributesTold(StepContext step, ControllerEvent.AttributesTold told) {
    TransientAttributesWriter.told(step, told.values());
    WatchdogFencing.announce(step);
    NodeShutdown.withdraw(step, told);
    SickNodes.report(step);
  }

  private static void fencingHeard(StepContext step, ControllerEvent.FencingHeard heard) {
    if (heard.target().equals(step.self())) {
      OwnFencing.heard(step, heard);
    } else {
      FencingEffectHandler.heard(step, heard);
    }
  }

  private static void cibStateChanged(StepContext step, ControllerEvent.CibStateChanged changed) {
    step.set(step.state().withDaemons(step.state().daemons().inStep(changed.synchronised())));
    LeadershipRules.replicaChanged(step, changed.survivors());
    if (changed.synchronised()) {
      CibProposer.rested(step);
    }
    epochSeen(step, changed.seen());
    step.stepJoin(new JoinEvent.CibTold(changed.held()));
  }

  /** Makes so what should be so after any event. */
  private static void settle(StepContext step) {
    EarlyFencing.settle(step);
    remember(step);
    JoinEffectHandler.admitReleased(step);
    VoteHandover.settle(step);
    // This may open an epoch, which the election receives like any other.
    LeadershipRules.beginAnew(step);
    LeadershipRules.failRoundWithoutDisks(step);
    if (step.state().election().seen().compareTo(step.state().seen()) < 0) {
      step.stepElection(new ElectionEvent.EpochSeen(step.state().seen()));
    }
    FenceDeviceConfig.push(step);
    LedgerTakeover.settle(step);
    LedgerEffectHandler.dispatch(step);
    SchedulerRequests.settle(step);
    TransientAttributesWriter.keep(step);
    SickNodes.record(step);
    CibProposer.flush(step);
    SchedulerRequests.askIfWanted(step);
  }

  /** Notes in which epoch each member was last here, once this node takes part in the epoch. */
  private static void remember(StepContext step) {
    Optional<Epoch> offer = step.state().join().offer();
    Optional<View> view = step.state().join().view();
    if (offer.isEmpty() || view.isEmpty()) {
      return;
    }
    long epoch = offer.get().number();
    if (step.state().nodes().lastMember().getOrDefault(step.self(), 0L) < epoch) {
      ImmutableSortedSet<NodeName> admitted =
          SortedCollections.only(view.get().members(), node -> !step.bars(node));
      RestlessNodes.present(step, admitted);
      step.set(step.state().withNodes(step.state().nodes().members(epoch, admitted)));
    }
  }
}

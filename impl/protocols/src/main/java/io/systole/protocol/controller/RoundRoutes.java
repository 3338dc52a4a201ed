package io.systole.protocol.controller;

import io.systole.kernel.Epoch;
import io.systole.kernel.NodeName;
import io.systole.kernel.SortedCollections;
import io.systole.kernel.View;
import io.systole.kernel.ViewId;
import io.systole.protocol.election.ElectionEffect;
import io.systole.protocol.election.ElectionEvent;
import io.systole.protocol.election.Vote;
import io.systole.protocol.join.JoinEffect;
import io.systole.protocol.join.JoinEvent;
import io.systole.protocol.join.JoinMessage;
import io.systole.protocol.join.JoinTimer;
import io.systole.protocol.leadership.LeadershipEffect;
import io.systole.protocol.leadership.LeadershipEvent;
import io.systole.protocol.leadership.LeadershipState;
import io.systole.protocol.leadership.VoteReport;
import io.systole.protocol.leadership.Votes;
import io.systole.protocol.nodes.FencingPolicy;
import io.systole.protocol.nodes.LocalDaemon;
import io.systole.protocol.nodes.NodesEvent;
import io.systole.protocol.nodes.ParticipationEvent;
import io.systole.protocol.operations.OrdersEvent;
import io.systole.protocol.planning.PlannerEvent;
import io.systole.protocol.proposals.ProposalQueue.Batch;
import io.systole.protocol.proposals.ProposalsEvent;
import io.systole.protocol.status.EditPurpose;
import io.systole.protocol.status.StatusEvent;
import java.util.Optional;

/** Routes the effects of the election, the join and the leadership. */
final class RoundRoutes {

  private RoundRoutes() {}

  static void viewChanged(Router to, View view) {
    to.nodes.send(new NodesEvent.SteppedDown());
    to.participation.send(new ParticipationEvent.ViewChanged());
    to.leadership.sendWith(facts -> new LeadershipEvent.ViewChanged(facts.view(), view));
    to.status.sendWith(facts -> new StatusEvent.ViewChanged(facts.view(), view));
    enterView(to, view);
    to.election.send(new ElectionEvent.ViewChanged(view));
  }

  static void enterView(Router to, View view) {
    to.nodes.sendWith(facts -> new NodesEvent.ViewChanged(view, facts.nodes().expectations()));
    to.join.send(new JoinEvent.ViewChanged(view));
  }

  /** Refuses the round that this node was offered, so that the DC begins a new round. */
  static void refuseRound(Router to) {
    to.join.sendIfAny(facts -> facts.state().join().offer().map(JoinEvent.RoundRefused::new));
  }

  static void ofElection(Router to, ElectionEffect effect) {
    switch (effect) {
      case ElectionEffect.CastVote(Vote vote) ->
          to.multicast(new ControllerMessage.ElectionSaid(vote));
      case ElectionEffect.StartDeadtime _ -> to.start(Timer.Kind.DEADTIME);
      case ElectionEffect.CancelDeadtime _ -> to.cancel(Timer.Kind.DEADTIME);
      case ElectionEffect.StartVotesTimer _ -> to.start(Timer.Kind.VOTES);
      case ElectionEffect.CancelVotesTimer _ -> to.cancel(Timer.Kind.VOTES);
      case ElectionEffect.DeclareWinner winner -> {
        to.nodes.send(new NodesEvent.SteppedDown());
        to.join.send(new JoinEvent.DcElected(winner.dc(), winner.greatest()));
      }
    }
  }

  static void ofJoin(Router to, JoinEffect effect) {
    switch (effect) {
      case JoinEffect.Say(JoinMessage message) -> to.multicast(withVotes(to.facts(), message));
      case JoinEffect.OpenEpoch(Epoch epoch) -> {
        to.nodes.send(new NodesEvent.SteppedDown());
        to.nodes.sendWith(facts ->
            new NodesEvent.EpochOpened(SortedCollections.without(facts.members(), facts.self())));
        to.emit(new ControllerEffect.AnnounceEpoch(epoch));
      }
      case JoinEffect.Synchronise(Epoch round, NodeName source, ViewId replicas) ->
          to.leadership.sendWith(facts ->
              new LeadershipEvent.SourceChosen(
                  round, source, replicas, facts.has(LocalDaemon.CIB), facts.roundFacts()));
      case JoinEffect.WriteHistory(Epoch round) ->
          to.orders.send(new OrdersEvent.HistoryWanted(round));
      case JoinEffect.CompleteJoin complete -> {
        to.planner.send(new PlannerEvent.BecameDc());
        to.nodes.sendWith(facts -> completed(facts, complete));
      }
      case JoinEffect.CallElection _ -> {
        to.nodes.send(new NodesEvent.SteppedDown());
        to.election.send(new ElectionEvent.ElectionCalled());
      }
      case JoinEffect.StartTimer start -> to.start(kind(start.timer()));
      case JoinEffect.CancelTimer cancel -> to.cancel(kind(cancel.timer()));
    }
  }

  private static ControllerMessage withVotes(MachineFactCollector facts, JoinMessage message) {
    LeadershipState state = facts.state().leadership();
    return new ControllerMessage.JoinSaid(
        message,
        message instanceof JoinMessage.JoinRequest
            ? facts.machines().leadership().report(state)
            : Optional.empty(),
        message instanceof JoinMessage.JoinAck ack ? state.keepers(ack.to()) : Optional.empty());
  }

  private static NodesEvent completed(
      MachineFactCollector facts, JoinEffect.CompleteJoin complete) {
    return new NodesEvent.RoundCompleted(
        complete.epoch(),
        facts.view().orElseThrow(),
        complete.confirmed(),
        facts.state().leadership().part().confirmedOff(),
        facts.nodes().clusterNodes(),
        facts.nodes().expectations(),
        FencingPolicy.of(facts.options()).holdLimit());
  }

  private static Timer.Kind kind(JoinTimer timer) {
    return switch (timer) {
      case OFFER -> Timer.Kind.OFFER;
      case INTEGRATION -> Timer.Kind.INTEGRATION;
      case FINALIZATION -> Timer.Kind.FINALIZATION;
      case RETRY -> Timer.Kind.JOIN_RETRY;
    };
  }

  static void ofLeadership(Router to, LeadershipEffect effect) {
    switch (effect) {
      case LeadershipEffect.Synchronise order -> {
        to.start(Timer.Kind.SYNCHRONISATION);
        to.emit(
            new ControllerEffect.SynchroniseCib(
                order.round(), order.source(), order.replicas(), order.decision()));
      }
      case LeadershipEffect.FailRound(Epoch round) ->
          to.join.send(new JoinEvent.SynchroniseFailed(round));
      case LeadershipEffect.RepeatRound(Epoch round) ->
          to.join.send(new JoinEvent.RoundWanted(round));
      case LeadershipEffect.RefuseRound _ -> refuseRound(to);
      case LeadershipEffect.CallElection _ -> to.election.send(new ElectionEvent.ElectionCalled());
      case LeadershipEffect.ProposeConfiguration wanted ->
          to.proposals.sendWith(facts ->
              new ProposalsEvent.EditsWanted(
                  new Batch(EditPurpose.CONFIGURATION, facts.seen(), "", wanted.edits())));
      case LeadershipEffect.LetGo(NodeName node) ->
          to.status.sendWith(facts -> new StatusEvent.NodeLetGo(node, facts.cib().ids()));
      case LeadershipEffect.AnnounceWatchdog _ ->
          to.status.sendWith(
              facts -> new StatusEvent.WatchdogChanged(facts.listed().watchdogResetTime()));
      case LeadershipEffect.StoreVotes(Votes votes) ->
          to.emit(new ControllerEffect.StoreVotes(votes));
      case LeadershipEffect.ReportVotes(VoteReport report) ->
          to.multicast(new ControllerMessage.VotesMoved(report));
      case LeadershipEffect.StartHandoverTimer _ -> to.start(Timer.Kind.HANDOVER);
      case LeadershipEffect.Leave(String reason) ->
          to.participation.send(new ParticipationEvent.LeaveAllowed(reason));
    }
  }
}

package io.systole.protocol.controller;

import io.systole.cib.Cib;
import io.systole.cib.CibVersion;
import io.systole.cib.graph.TransitionKey;
import io.systole.cib.options.ClusterOption;
import io.systole.kernel.Epoch;
import io.systole.kernel.NodeName;
import io.systole.kernel.View;
import io.systole.protocol.election.ElectionEvent;
import io.systole.protocol.election.ElectionPhase;
import io.systole.protocol.join.HeldCib;
import io.systole.protocol.join.JoinEvent;
import io.systole.protocol.leadership.LeadershipEvent;
import io.systole.protocol.leadership.NodeList;
import io.systole.protocol.leadership.Votes;
import io.systole.protocol.nodes.LocalDaemon;
import io.systole.protocol.nodes.NodesEvent;
import io.systole.protocol.nodes.ParticipationEvent;
import io.systole.protocol.nodes.ParticipationEvent.FencedBoot;
import io.systole.protocol.nodes.PlannedFencingInProgress;
import io.systole.protocol.operations.OrdersEvent;
import io.systole.protocol.planning.PlannerEvent;
import io.systole.protocol.proposals.ProposalsEvent;
import io.systole.protocol.status.StatusEvent;
import io.systole.xml.Element;
import java.util.Optional;

/** Passes each {@code ControllerEvent} to the machines that it concerns. */
final class EventRoutes {

  private EventRoutes() {}

  static void route(Router to, ControllerEvent event) {
    MachineFactCollector facts = to.facts();
    switch (event) {
      case ControllerEvent.ViewChanged(View view) -> RoundRoutes.viewChanged(to, view);
      case ControllerEvent.MessageDelivered delivered ->
          MessageRoutes.route(to, delivered.sender(), delivered.message());
      case ControllerEvent.EpochSeen(Epoch epoch) -> to.join.send(new JoinEvent.EpochSeen(epoch));
      case ControllerEvent.EpochRefused(Epoch refused, Epoch known) -> {
        to.join.send(new JoinEvent.EpochSeen(known));
        to.join.send(new JoinEvent.RoundRefused(refused));
      }
      case ControllerEvent.MemberSilent(NodeName member) -> {
        // If the silent member is the DC, call an election. If this node is the DC, repeat the
        // round. In both cases the silent member is fenced unless it answers.
        to.election.sendIfAny(now ->
            now.state()
                .join()
                .dc()
                .filter(member::equals)
                .map(_ -> new ElectionEvent.ElectionCalled()));
        to.nodes.send(new NodesEvent.MemberOverdue(member));
      }
      case ControllerEvent.TimerFired(Timer timer) -> TimerRoutes.route(to, timer);
      case ControllerEvent.Connected(LocalDaemon daemon) -> connected(to, daemon);
      case ControllerEvent.Disconnected(LocalDaemon daemon) -> disconnected(to, daemon);
      case ControllerEvent.OfCib ofCib -> fromCib(to, ofCib);
      case ControllerEvent.OfExecutor ofExecutor -> fromExecutor(to, ofExecutor);
      case ControllerEvent.OfFencer ofFencer -> fromFencer(to, ofFencer);
      case ControllerEvent.NodesListed(NodeList list) ->
          to.leadership.send(new LeadershipEvent.NodesListed(list, facts.reachable()));
      case ControllerEvent.VotesStored(Votes votes) ->
          to.leadership.send(new LeadershipEvent.VotesStored(votes));
      case ControllerEvent.VotesNotStored _ ->
          to.leadership.send(new LeadershipEvent.VotesNotStored());
      case ControllerEvent.Scheduled plan ->
          to.planner.send(
              new PlannerEvent.PlanArrived(plan.number(), plan.graph(), plan.nowSeconds()));
      case ControllerEvent.ScheduleFailed failed ->
          to.planner.send(new PlannerEvent.PlanFailed(failed.number()));
      case ControllerEvent.AttributeChanged(var node, String name, var value) -> {
        to.status.send(facts.cib().attributeChanged(node, name, value));
        if (node.equals(facts.self()) && value.isEmpty()) {
          to.participation.sendIfAny(now ->
              Optional.of(new ParticipationEvent.ShutdownMissed())
                  .filter(_ -> !now.nodes().isLeaving(node)));
        }
      }
      case ControllerEvent.AttributesTold all -> {
        to.status.send(
            new StatusEvent.AttributesArrived(all.values(), facts.listed().watchdogResetTime()));
        to.participation.sendIfAny(now ->
            Optional.of(new ParticipationEvent.ShutdownFound())
                .filter(_ -> now.nodes().isLeaving(now.self())));
        to.status.send(new StatusEvent.FaultsChanged(facts.state().participation().daemonFault()));
      }
      case ControllerEvent.LeaveRequested(long nowSeconds) -> {
        ElectionPhase phase = facts.state().election().phase();
        boolean early = phase == ElectionPhase.OUTSIDE || phase == ElectionPhase.HOLDING;
        to.participation.send(
            new ParticipationEvent.LeaveRequested(nowSeconds, early, facts.view().isPresent()));
      }
    }
  }

  private static void connected(Router to, LocalDaemon daemon) {
    to.participation.send(new ParticipationEvent.Connected(daemon));
    switch (daemon) {
      case CIB -> to.proposals.send(new ProposalsEvent.Rested());
      case FENCER -> to.nodes.sendWith(facts -> new NodesEvent.FencerConnected(facts.situation()));
      case EXECUTOR, ATTRIBUTES, SCHEDULER -> {}
    }
  }

  private static void disconnected(Router to, LocalDaemon daemon) {
    to.participation.send(new ParticipationEvent.Disconnected(daemon));
    to.status.send(new StatusEvent.DaemonLost(daemon));
    switch (daemon) {
      case CIB -> {
        to.proposals.sendWith(facts -> new ProposalsEvent.CibLost(facts.seen()));
        to.join.send(new JoinEvent.CibLost());
        // If the round is waiting for the CIB replicas to synchronize, fail it.
        to.join.sendIfAny(facts -> facts.round().map(JoinEvent.SynchroniseFailed::new));
      }
      case SCHEDULER -> to.planner.send(new PlannerEvent.SchedulerLost());
      case FENCER -> to.nodes.send(new NodesEvent.FencerLost());
      case EXECUTOR, ATTRIBUTES -> {}
    }
  }

  private static void fromCib(Router to, ControllerEvent.OfCib event) {
    MachineFactCollector facts = to.facts();
    switch (event) {
      case ControllerEvent.CibChanged(Cib cib, long nowSeconds) ->
          to.status.send(facts.cib().cibChanged(cib, nowSeconds));
      case ControllerEvent.CibStateChanged changed -> {
        to.status.send(new StatusEvent.ReplicaChanged(changed.synchronised()));
        to.leadership.send(new LeadershipEvent.ReplicaChanged(changed.survivors()));
        if (changed.synchronised()) {
          to.proposals.send(new ProposalsEvent.Rested());
        }
        to.join.send(new JoinEvent.EpochSeen(changed.seen()));
        to.join.send(new JoinEvent.CibTold(changed.held()));
      }
      case ControllerEvent.CibSynchronised(Epoch round) ->
          to.join.send(new JoinEvent.Synchronised(round));
      case ControllerEvent.CibSynchroniseFailed failed -> {
        to.leadership.send(
            new LeadershipEvent.SynchroniseFailed(
                facts.state().join().held().map(HeldCib::replicas)));
        to.join.send(new JoinEvent.SynchroniseFailed(failed.epoch()));
      }
      case ControllerEvent.CibRoundRefused(Epoch round) ->
          to.join.send(new JoinEvent.RoundRefused(round));
      case ControllerEvent.DiskChanged changed ->
          to.status.send(new StatusEvent.DiskChanged(changed.fault()));
      case ControllerEvent.NoticesChanged changed ->
          to.status.send(new StatusEvent.NoticesChanged(changed.notices()));
      case ControllerEvent.ChangesHeld held -> to.status.send(facts.cib().changesHeld(held.cib()));
      case ControllerEvent.EditsAccepted(long number, CibVersion version) ->
          to.proposals.send(new ProposalsEvent.EditsAccepted(number, version, facts.seen()));
      case ControllerEvent.EditsRefused refused ->
          to.proposals.send(
              new ProposalsEvent.EditsRefused(refused.number(), refused.again(), facts.seen()));
    }
  }

  private static void fromExecutor(Router to, ControllerEvent.OfExecutor event) {
    MachineFactCollector facts = to.facts();
    switch (event) {
      case ControllerEvent.Executed(TransitionKey key, int rc, Element result) ->
          to.orders.send(facts.orders().executed(key, rc, result));
      case ControllerEvent.ExecuteRefused(TransitionKey key, String reason) ->
          to.orders.send(new OrdersEvent.ExecuteRefused(key, facts.seen(), reason));
      case ControllerEvent.OrderOutdated(TransitionKey key) ->
          to.orders.send(new OrdersEvent.OrderOutdated(key));
      case ControllerEvent.OperationCancelled(TransitionKey key) ->
          to.orders.send(new OrdersEvent.OperationCancelled(key));
      case ControllerEvent.ResourceForgotten(TransitionKey key, String resource) ->
          to.orders.send(new OrdersEvent.ResourceForgotten(key, resource));
      case ControllerEvent.HistoryTold(Element history) ->
          to.participation.send(facts.cib().ownHistory(history));
    }
  }

  private static void fromFencer(Router to, ControllerEvent.OfFencer event) {
    MachineFactCollector facts = to.facts();
    switch (event) {
      case ControllerEvent.FenceEnded ended -> {
        to.status.send(new StatusEvent.TimeSeen(ended.nowSeconds()));
        to.nodes.send(
            new NodesEvent.FenceEnded(
                ended.epoch(),
                ended.target(),
                ended.action(),
                ended.succeeded(),
                facts.cib().isRemote(ended.target()),
                ended.nowSeconds()));
      }
      case ControllerEvent.EarlyFencingDeclined(Epoch epoch, NodeName target) ->
          to.nodes.send(new NodesEvent.EarlyFencingDeclined(epoch, target, facts.situation()));
      case ControllerEvent.FencingHeard heard -> {
        if (heard.succeeded() && PlannedFencingInProgress.fences(heard.action())) {
          fenced(to, facts, heard);
        }
      }
      case ControllerEvent.ConfirmedOff(NodeName node) ->
          to.leadership.send(new LeadershipEvent.ConfirmedOff(node, facts.view()));
      case ControllerEvent.FencingsRemembered past ->
          to.nodes.send(
              NodesEvent.FencingsCounted.within(
                      past.target(),
                      past.ago(),
                      facts.options().duration(ClusterOption.FENCING_HOLD_PERIOD))
                  .orInARow(past.inARow()));
    }
  }

  private static void fenced(
      Router to, MachineFactCollector facts, ControllerEvent.FencingHeard heard) {
    NodeName target = heard.target();
    if (target.equals(facts.self())) {
      to.participation.send(
          new ParticipationEvent.SelfFenced(
              heard.asOf(),
              facts.state().join().offer(),
              heard
                  .ofThisBoot()
                  .map(same -> same ? FencedBoot.PRESENT : FencedBoot.OTHER)
                  .orElse(FencedBoot.UNNAMED),
              "the cluster has fenced this node (" + heard.action() + ")"));
    } else {
      to.nodes.send(
          new NodesEvent.PeerFenced(
              target,
              heard.asOf(),
              heard.own(),
              facts.cib().isRemote(target),
              facts.reachable().contains(target)));
    }
  }
}

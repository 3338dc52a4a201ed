package io.systole.protocol.controller;

import com.google.common.collect.ImmutableSortedSet;
import io.systole.cib.options.ClusterOption;
import io.systole.kernel.Epoch;
import io.systole.kernel.NodeName;
import io.systole.kernel.View;
import io.systole.kernel.ViewId;
import io.systole.protocol.election.ElectionEvent;
import io.systole.protocol.join.JoinEvent;
import io.systole.protocol.nodes.LocalDaemon;
import io.systole.protocol.nodes.NodesEffect;
import io.systole.protocol.nodes.NodesEvent;
import io.systole.protocol.nodes.ParticipationEffect;
import io.systole.protocol.nodes.ParticipationEvent;
import io.systole.protocol.nodes.PlannedFencingInProgress;
import io.systole.protocol.operations.LedgerEffect;
import io.systole.protocol.operations.LedgerEvent;
import io.systole.protocol.planning.NeedForNewPlan;
import io.systole.protocol.planning.PlannerEvent;
import io.systole.protocol.proposals.ProposalsEvent;
import io.systole.protocol.status.StatusEvent;
import io.systole.protocol.transition.TransitionEvent;
import io.systole.xml.Element;
import java.util.Optional;

/** Routes the effects of the machines {@code Participation} and {@code Nodes}. */
final class NodeRoutes {

  private NodeRoutes() {}

  static void ofSelf(Router to, ParticipationEffect effect) {
    MachineFactCollector facts = to.facts();
    switch (effect) {
      case ParticipationEffect.StartLimit(LocalDaemon daemon) ->
          to.start(
              Timer.of(daemon),
              TimerDurations.forDaemon(facts.machines().constants().startTimeout()));
      case ParticipationEffect.CancelLimit(LocalDaemon daemon) -> to.cancel(Timer.of(daemon));
      case ParticipationEffect.ReportFaults _ ->
          to.status.send(
              new StatusEvent.FaultsChanged(facts.state().participation().daemonFault()));
      case ParticipationEffect.AskHistory _ ->
          to.emit(new ControllerEffect.AskHistory(facts.seen()));
      case ParticipationEffect.TakeHistory(Element history) ->
          to.orders.send(
              facts.cib().historyArrived(history, facts.state().orders().outstanding().values()));
      case ParticipationEffect.EnterGroups(boolean again) -> {
        if (again) {
          to.nodes.send(new NodesEvent.GroupsReentered());
        }
        to.emit(new ControllerEffect.EnterGroups());
      }
      case ParticipationEffect.StandAside(String reason) -> {
        to.emit(new ControllerEffect.LeaveGroups(reason));
        to.nodes.send(new NodesEvent.SteppedDown());
        RoundRoutes.enterView(to, alone(facts));
      }
      case ParticipationEffect.AnnounceShutdown(Optional<Long> since) ->
          to.status.send(new StatusEvent.ShutdownAnnounced(since));
      case ParticipationEffect.StartEscalation _ -> to.start(Timer.Kind.SHUTDOWN_ESCALATION);
      case ParticipationEffect.CompleteLeave(String reason) ->
          to.emit(new ControllerEffect.LeaveCompleted(reason));
      case ParticipationEffect.EndMisconfigured(String reason) ->
          to.emit(new ControllerEffect.EndMisconfigured(reason));
      case ParticipationEffect.StopAtOnce(String reason) -> {
        boolean panic = facts.options().choice(ClusterOption.FENCING_REACTION).equals("panic");
        to.nodes.send(new NodesEvent.SteppedDown());
        to.emit(new ControllerEffect.StopAtOnce(panic, reason));
      }
    }
  }

  private static View alone(MachineFactCollector facts) {
    return new View(
        new ViewId(0, facts.self()),
        ImmutableSortedSet.of(facts.self()),
        ImmutableSortedSet.of(),
        facts.view().map(View::quorum).orElse(1),
        false);
  }

  static void ofPeers(Router to, NodesEffect effect) {
    switch (effect) {
      case NodesEffect.Fence fence -> to.emit(request(fence));
      case NodesEffect.FenceEarly early ->
          to.emit(new ControllerEffect.FenceEarly(request(early.fence())));
      case NodesEffect.Warn(NodeName silent, String reason) ->
          to.emit(
              new ControllerEffect.Warn(
                  "no DC can be elected, because "
                      + silent
                      + " does not vote. It is not fenced: "
                      + reason
                      + ". Switch it off, or stop its engine"));
      case NodesEffect.StopSelf _ ->
          to.participation.send(new ParticipationEvent.SelfFencingFailed());
      case NodesEffect.Resign _ -> {
        to.ledger.send(new LedgerEvent.LedgerClosed());
        to.planner.send(new PlannerEvent.SteppedDown());
        to.transition.send(new TransitionEvent.TransitionDropped());
        to.proposals.send(new ProposalsEvent.SteppedDown());
      }
      case NodesEffect.CallElection _ -> to.election.send(new ElectionEvent.ElectionCalled());
      case NodesEffect.RepeatRound(Epoch round) -> to.join.send(new JoinEvent.RoundWanted(round));
      case NodesEffect.ReviewTerm _ -> AfterEventSteps.reviewTerm(to);
      case NodesEffect.WantPlan(String reason) ->
          to.planner.send(new PlannerEvent.PlanWanted(NeedForNewPlan.Level.REFUTED, reason));
      case NodesEffect.RetryPlan(String reason) ->
          to.planner.send(new PlannerEvent.RetryDue(reason));
      case NodesEffect.EndFencing(
              NodeName target,
              PlannedFencingInProgress task,
              boolean succeeded) -> {
        // Claims can outlast a successful fencing: the DC ignores a remote node's fencing from an
        // earlier epoch, as the node may be back. The plan expected no claims, so plan again.
        if (succeeded && task.fences() && to.state().ledger().hasClaimsOn(target)) {
          OrderRoutes.ofLedger(to, new LedgerEffect.ReportOpenClaim());
        }
        to.planner.sendWith(facts ->
            new PlannerEvent.FencingEnded(
                facts.cib().actionOf(task),
                succeeded,
                target + (task.fences() ? " was fenced" : " was unfenced")));
      }
      case NodesEffect.SkipFencing(int action) -> PlanRoutes.confirm(to, action);
      case NodesEffect.RecordStandings round ->
          to.status.sendWith(facts -> facts.cib().roundCompleted(round));
      case NodesEffect.RecordFenced fenced -> recordFencing(to, fenced, fenced.node());
      case NodesEffect.RecordRemoteFenced fenced -> recordFencing(to, fenced, fenced.node());
      case NodesEffect.Recording change ->
          to.status.sendWith(facts -> new StatusEvent.PeerChanged(change, facts.cib().ids()));
      case NodesEffect.Timing timing -> time(to, timing);
    }
  }

  /**
   * Records a fencing, and then ends the node's claims. Recording the fencing ends the node's
   * running operations, which can add claims: a migration may have left its resource on the target
   * node. So the claims must end last.
   */
  private static void recordFencing(Router to, NodesEffect.Recording change, NodeName node) {
    to.status.sendWith(facts -> new StatusEvent.PeerChanged(change, facts.cib().ids()));
    to.ledger.send(new LedgerEvent.FencingConfirmed(node));
  }

  private static ControllerEffect.Fence request(NodesEffect.Fence fence) {
    return new ControllerEffect.Fence(
        fence.epoch(), fence.target(), fence.action(), fence.timeout(), fence.delay());
  }

  private static void time(Router to, NodesEffect.Timing timing) {
    switch (timing) {
      case NodesEffect.StartHold _ -> to.start(Timer.Kind.RETURN_HOLD);
      case NodesEffect.CancelHold _ -> to.cancel(Timer.Kind.RETURN_HOLD);
      case NodesEffect.StartReturnLimit(NodeName node) ->
          to.start(Timer.of(Timer.Kind.RETURN_LIMIT, node));
      case NodesEffect.CancelReturnLimit(NodeName node) ->
          to.cancel(Timer.of(Timer.Kind.RETURN_LIMIT, node));
      case NodesEffect.StartDeadline(NodeName node) -> to.start(Timer.of(Timer.Kind.FENCING, node));
      case NodesEffect.CancelDeadline(NodeName node) ->
          to.cancel(Timer.of(Timer.Kind.FENCING, node));
      case NodesEffect.StartRetry(int failures) ->
          to.start(
              Timer.of(Timer.Kind.FENCING_RETRY),
              TimerDurations.afterFencing(failures, to.facts().options()));
      case NodesEffect.StartSilence _ -> to.start(Timer.Kind.SILENCE);
      case NodesEffect.StartLastCall _ -> to.start(Timer.Kind.LAST_CALL);
      case NodesEffect.CancelSilence _ -> {
        to.cancel(Timer.Kind.SILENCE);
        to.cancel(Timer.Kind.LAST_CALL);
      }
    }
  }
}

package io.systole.protocol.controller;

import io.systole.protocol.election.ElectionEvent;
import io.systole.protocol.election.ElectionState;
import io.systole.protocol.join.JoinEvent;
import io.systole.protocol.join.JoinStage;
import io.systole.protocol.join.JoinTimer;
import io.systole.protocol.leadership.LeadershipEvent;
import io.systole.protocol.nodes.NodesEvent;
import io.systole.protocol.nodes.ParticipationEvent;
import io.systole.protocol.operations.LedgerEvent;
import io.systole.protocol.operations.OrdersEvent;
import io.systole.protocol.planning.NeedForNewPlan;
import io.systole.protocol.planning.PlannerEvent;
import io.systole.protocol.proposals.ProposalsEvent;

/** Passes each timer to the machine that has started it. */
final class TimerRoutes {

  private TimerRoutes() {}

  static void route(Router to, Timer timer) {
    MachineFactCollector facts = to.facts();
    switch (timer.kind()) {
      case DEADTIME -> to.election.send(new ElectionEvent.DeadtimePassed());
      case VOTES -> to.election.send(new ElectionEvent.VotesOverdue());
      case OFFER -> to.join.send(new JoinEvent.TimerFired(JoinTimer.OFFER));
      case INTEGRATION -> to.join.send(new JoinEvent.TimerFired(JoinTimer.INTEGRATION));
      case FINALIZATION -> to.join.send(new JoinEvent.TimerFired(JoinTimer.FINALIZATION));
      case JOIN_RETRY -> to.join.send(new JoinEvent.TimerFired(JoinTimer.RETRY));
      case DAEMON_LIMIT ->
          to.participation.send(new ParticipationEvent.LimitPassed(timer.daemon()));
      case SHUTDOWN_ESCALATION ->
          to.participation.send(
              new ParticipationEvent.LeaveAllowed("its resources did not stop in time"));
      case FENCING -> to.nodes.send(new NodesEvent.FencingOverdue(timer.node()));
      case RETURN_HOLD -> to.nodes.send(new NodesEvent.HoldPassed());
      case RETURN_LIMIT -> to.nodes.send(new NodesEvent.ReturnLimitPassed(timer.node()));
      case SILENCE -> to.nodes.send(new NodesEvent.SilencePassed());
      case LAST_CALL -> {
        ElectionState election = facts.state().election();
        to.nodes.send(
            new NodesEvent.LastCallPassed(
                election.members(), election.votes().keySet(), facts.situation()));
      }
      case HANDOVER -> to.leadership.send(new LeadershipEvent.HandoverOverdue());
      case SYNCHRONISATION ->
          to.leadership.send(
              new LeadershipEvent.SynchronisationOverdue(
                  facts.round(JoinStage.SYNCHRONISING).isPresent()));
      case DISK_GRACE ->
          facts
              .round(JoinStage.COMPLETE)
              .map(round -> new LeadershipEvent.DiskGracePassed(round, facts.roundFacts()))
              .ifPresent(to.leadership::send);
      case TRANSITION_DELAY -> to.planner.send(new PlannerEvent.DelayPassed());
      case FENCING_RETRY ->
          to.planner.send(new PlannerEvent.RetryDue("a fencing that failed is tried again"));
      case SCHEDULE_RETRY ->
          to.planner.send(new PlannerEvent.RetryDue("the last attempt led to nothing"));
      case RECHECK ->
          to.planner.send(
              new PlannerEvent.PlanWanted(
                  NeedForNewPlan.Level.OUTDATED, "it is time to look again"));
      case OPERATION -> to.ledger.send(new LedgerEvent.DeadlinePassed(timer.key()));
      case PENDING_ENTRY -> to.orders.send(new OrdersEvent.PendingDue(timer.key()));
      case DEVICE_RETRY -> facts.cib().deviceRetryDue(timer.subject()).ifPresent(to.planner::send);
      case PROPOSAL_RETRY -> to.proposals.send(new ProposalsEvent.Rested());
      case GATHERING -> to.proposals.send(new ProposalsEvent.GatheringPassed());
    }
  }
}

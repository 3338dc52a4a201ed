package io.systole.protocol.controller;

import io.systole.cib.graph.TransitionKey;
import io.systole.kernel.Epoch;
import io.systole.kernel.NodeName;
import io.systole.protocol.join.JoinEvent;
import io.systole.protocol.leadership.LeadershipEvent;
import io.systole.protocol.nodes.NodesEvent;
import io.systole.protocol.nodes.ParticipationEvent;
import io.systole.protocol.operations.LedgerEntryOutcome;
import io.systole.protocol.operations.LedgerEvent;
import io.systole.protocol.operations.Order;
import io.systole.protocol.planning.PlannerEvent;
import io.systole.protocol.proposals.ProposalQueue;
import io.systole.protocol.proposals.ProposalsEffect;
import io.systole.protocol.proposals.ProposalsEvent;
import io.systole.protocol.status.EditPurpose;
import io.systole.protocol.status.ResultInCib;
import io.systole.protocol.status.StatusEffect;
import io.systole.xml.Element;
import java.time.Duration;
import java.util.Optional;
import java.util.stream.Stream;

/** Routes the effects of the machines {@code Status} and {@code Proposals}. */
final class StatusRoutes {

  private StatusRoutes() {}

  static void ofStatus(Router to, StatusEffect effect) {
    switch (effect) {
      case StatusEffect.Propose(EditPurpose purpose, String subject, var edits) ->
          to.proposals.sendWith(facts ->
              new ProposalsEvent.EditsWanted(
                  new ProposalQueue.Batch(purpose, facts.seen(), subject, edits)));
      case StatusEffect.ProposeResults results ->
          to.proposals.sendWith(facts ->
              new ProposalsEvent.ResultsWanted(facts.seen(), results.edits(), results.further()));
      case StatusEffect.DropResults _ -> to.proposals.send(new ProposalsEvent.ResultsOutdated());
      case StatusEffect.RenumberResults(String old, String id) ->
          to.proposals.send(new ProposalsEvent.IdChanged(old, id));
      case StatusEffect.Configure wanted ->
          to.leadership.sendIfAny(facts ->
              facts
                  .round()
                  .map(_ ->
                      new LeadershipEvent.ConfigurationWanted(wanted.edits(), facts.roundFacts())));
      case StatusEffect.UpdateAttribute(NodeName node, String name, Optional<String> value) ->
          to.emit(new ControllerEffect.UpdateAttribute(node, name, value));
      case StatusEffect.PurgeAttributes(NodeName node) ->
          to.emit(new ControllerEffect.PurgeAttributes(node));
      case StatusEffect.Plan(PlannerEvent event) -> to.planner.send(event);
      case StatusEffect.UpdateLedger(LedgerEvent event) -> to.ledger.send(event);
      case StatusEffect.PassResult(ResultInCib result) -> {
        to.planner.sendWith(facts -> facts.cib().resultRead(result));
        to.ledger.sendIfAny(
            facts -> facts.cib().sightings().seen(result.node(), result.resource(), result.key()));
        to.planner.sendWith(facts ->
            facts.result(
                result.resource() + " on " + result.node(),
                result.key(),
                result.isAsExpected() ? LedgerEntryOutcome.SUCCEEDED : LedgerEntryOutcome.FAILED));
      }
      case StatusEffect.EndNotification(TransitionKey key, LedgerEntryOutcome ending) ->
          to.planner.sendIfAny(
              facts -> facts.state().ledger().underWay(key).map(_ -> facts.result(key, ending)));
      case StatusEffect.AskHistory _ ->
          to.participation.send(new ParticipationEvent.HistoryNeeded());
      case StatusEffect.ForgetFailure(NodeName node, String resource, Element failure) ->
          to.emit(new ControllerEffect.ForgetFailure(node, resource, failure));
      case StatusEffect.PushDevices(Epoch epoch, Element devices) ->
          to.emit(new ControllerEffect.PushDevices(epoch, devices));
      case StatusEffect.FenceAgain again ->
          to.nodes.sendWith(facts ->
              new NodesEvent.DevicesCorrected(
                  again.absent(), again.plannable(), facts.situation()));

      case StatusEffect.StartDiskGrace _ -> to.start(Timer.Kind.DISK_GRACE);
    }
  }

  static void ofProposals(Router to, ProposalsEffect effect) {
    switch (effect) {
      case ProposalsEffect.Propose proposal ->
          to.emit(
              new ControllerEffect.ProposeEdits(
                  proposal.number(), proposal.epoch(), proposal.edits()));
      case ProposalsEffect.ReportWritten written -> written(to, written);
      case ProposalsEffect.AskHistory _ ->
          to.participation.send(new ParticipationEvent.HistoryNeeded());
      case ProposalsEffect.StartRetry _ -> to.start(Timer.Kind.PROPOSAL_RETRY);
      case ProposalsEffect.StartGathering(Order.Kind kind, Duration after) ->
          to.start(gathering(kind), after);
      case ProposalsEffect.CancelGathering _ ->
          Stream.of(Order.Kind.values()).forEach(kind -> to.cancel(gathering(kind)));
    }
  }

  private static void written(Router to, ProposalsEffect.ReportWritten written) {
    switch (written.purpose()) {
      case HISTORY -> to.join.send(new JoinEvent.HistoryWritten(written.round()));
      case LEDGER -> to.ledger.send(new LedgerEvent.LedgerWritten());
      case STATES -> to.planner.send(new PlannerEvent.StatesWritten());
      case SHUTDOWN ->
          to.multicast(
              new ControllerMessage.ShutdownOrdered(
                  written.round(), new NodeName(written.subject())));
      case RESULTS, GATHERED, CONFIGURATION, UPKEEP -> {}
    }
  }

  private static Timer gathering(Order.Kind kind) {
    return new Timer(Timer.Kind.GATHERING, kind.name());
  }
}

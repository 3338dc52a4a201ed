package io.systole.protocol.controller;

import io.systole.cib.graph.TransitionKey;
import io.systole.cib.history.LedgerEntry;
import io.systole.cib.history.RefusedOrder;
import io.systole.cib.options.ClusterOption;
import io.systole.kernel.NodeName;
import io.systole.kernel.SortedCollections;
import io.systole.protocol.leadership.LeadershipEvent;
import io.systole.protocol.nodes.NodesEvent;
import io.systole.protocol.nodes.ParticipationEvent;
import io.systole.protocol.operations.LedgerEffect;
import io.systole.protocol.operations.LedgerEntryOutcome;
import io.systole.protocol.operations.LedgerEvent;
import io.systole.protocol.operations.Order;
import io.systole.protocol.operations.OrdersEffect;
import io.systole.protocol.planning.NeedForNewPlan;
import io.systole.protocol.planning.PlannerEvent;
import io.systole.protocol.status.OrderReader;
import io.systole.protocol.status.PlanReader;
import io.systole.protocol.status.StatusEvent;
import io.systole.xml.Element;
import java.time.Duration;

/** Routes the effects of the ledger and of the orders. */
final class OrderRoutes {

  private OrderRoutes() {}

  static void ofLedger(Router to, LedgerEffect effect) {
    MachineFactCollector facts = to.facts();
    switch (effect) {
      case LedgerEffect.WriteLedger write ->
          to.status.send(
              new StatusEvent.LedgerChanged(write.entries(), write.claims(), facts.seen()));
      case LedgerEffect.ReportRefusal(RefusedOrder order) ->
          to.emit(new ControllerEffect.Warn(order.sentence()));
      case LedgerEffect.ReportOpenClaim _ ->
          to.planner.send(
              new PlannerEvent.PlanWanted(
                  NeedForNewPlan.Level.REFUTED, "a claim has not ended as planned"));
      case LedgerEffect.SendOrder(LedgerEntry intent) -> {
        to.orders.send(facts.cib().orderRecorded(intent));
        if (intent.call().hasEffect()) {
          to.planner.send(new PlannerEvent.OrderSent());
        }
      }
      case LedgerEffect.StartDeadline(LedgerEntry intent) ->
          to.start(
              Timer.of(Timer.Kind.OPERATION, intent.key()),
              TimerDurations.forOperation(intent.details().timeout(), clusterDelay(facts)));
      case LedgerEffect.CancelDeadline(TransitionKey key) ->
          to.cancel(Timer.of(Timer.Kind.OPERATION, key));
      case LedgerEffect.AskExecutor(NodeName node) ->
          to.nodes.send(new NodesEvent.MemberOverdue(node));
      case LedgerEffect.ReportEnd(LedgerEntry intent, LedgerEntryOutcome ending) ->
          facts
              .cib()
              .awaiting(intent.key())
              .map(PlanReader::planned)
              .map(action ->
                  new PlannerEvent.ActionEnded(action, ending == LedgerEntryOutcome.SUCCEEDED))
              .ifPresent(to.planner::send);
    }
  }

  private static Duration clusterDelay(MachineFactCollector facts) {
    return facts
        .state()
        .transition()
        .run()
        .map(run -> run.graph().clusterDelay())
        .orElseGet(() -> facts.options().duration(ClusterOption.CLUSTER_DELAY));
  }

  static void ofOrders(Router to, OrdersEffect effect) {
    MachineFactCollector facts = to.facts();
    switch (effect) {
      case OrdersEffect.SendOrder(Order order) -> to.multicast(message(order));
      case OrdersEffect.SendToWitness(NodeName witness, Order order) ->
          to.multicast(new ControllerMessage.OrderWitnessed(witness, message(order)));
      case OrdersEffect.EndOperation(TransitionKey key, LedgerEntryOutcome ending) ->
          to.planner.send(facts.result(key, ending));
      case OrdersEffect.EndInherited(TransitionKey key, LedgerEntryOutcome ending) ->
          to.ledger.send(new LedgerEvent.OperationEnded(key, ending));
      case OrdersEffect.Pass(Order order) -> {
        if (OrderReader.activates(order)) {
          to.participation.send(new ParticipationEvent.ActivationOrdered(order.epoch()));
        }
        Element operation = facts.orders().forExecutor(order);
        to.emit(
            OrderReader.cancels(order)
                ? new ControllerEffect.CancelOperation(order.epoch(), order.key(), operation)
                : new ControllerEffect.Execute(order.epoch(), order.key(), operation));
      }
      case OrdersEffect.ReportEnd(TransitionKey key, int rc) ->
          to.multicast(new ControllerMessage.OrderEnded(facts.seen(), key, rc));
      case OrdersEffect.AskHistory _ ->
          to.participation.send(new ParticipationEvent.HistoryNeeded());
      case OrdersEffect.RefuseRound _ -> RoundRoutes.refuseRound(to);
      case OrdersEffect.Leave _ ->
          to.leadership.send(
              new LeadershipEvent.LeaveOrdered(
                  facts.state().join().offer(),
                  SortedCollections.only(facts.reachable(), facts.nodes()::isLeaving)));
      case OrdersEffect.StartPendingTimer(TransitionKey key) ->
          to.start(Timer.of(Timer.Kind.PENDING_ENTRY, key), TimerDurations.BEFORE_PENDING_ENTRY);
      case OrdersEffect.CancelPendingTimer(TransitionKey key) ->
          to.cancel(Timer.of(Timer.Kind.PENDING_ENTRY, key));
      case OrdersEffect.Write change ->
          to.status.send(new StatusEvent.HistoryChanged(change, facts.cib().ids()));
    }
  }

  private static ControllerMessage.OperationOrdered message(Order order) {
    return new ControllerMessage.OperationOrdered(
        order.epoch(), order.to(), order.key(), order.operation());
  }
}

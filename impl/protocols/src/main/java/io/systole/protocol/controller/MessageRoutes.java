package io.systole.protocol.controller;

import io.systole.cib.history.LedgerEntry;
import io.systole.kernel.Epoch;
import io.systole.kernel.NodeName;
import io.systole.kernel.Task;
import io.systole.protocol.controller.ControllerMessage.OperationOrdered;
import io.systole.protocol.election.ElectionEvent;
import io.systole.protocol.election.Vote;
import io.systole.protocol.join.JoinEvent;
import io.systole.protocol.join.JoinMessage;
import io.systole.protocol.leadership.LeadershipEvent;
import io.systole.protocol.leadership.VoteReport;
import io.systole.protocol.nodes.JoinAdmission;
import io.systole.protocol.nodes.LocalDaemon;
import io.systole.protocol.nodes.NodesEvent;
import io.systole.protocol.operations.LedgerState;
import io.systole.protocol.operations.Order;
import io.systole.protocol.operations.OrdersEvent;
import io.systole.protocol.status.OrderReader;
import java.util.Optional;

/** Passes the messages of the other controllers to the machines. */
final class MessageRoutes {

  private MessageRoutes() {}

  static void route(Router to, NodeName sender, ControllerMessage message) {
    MachineFactCollector facts = to.facts();
    LedgerState ledger = facts.state().ledger();
    switch (message) {
      case ControllerMessage.ElectionSaid(Vote vote) ->
          to.election.send(new ElectionEvent.VoteDelivered(sender, vote));
      case ControllerMessage.JoinSaid join -> ofJoin(to, sender, join);
      case ControllerMessage.VotesMoved(VoteReport report) ->
          to.leadership.send(new LeadershipEvent.ReportReceived(sender, Optional.of(report)));
      case ControllerMessage.OperationOrdered order ->
          to.orders.send(
              new OrdersEvent.Ordered(
                  sender, read(order), facts.authority(), facts.has(LocalDaemon.EXECUTOR)));
      case ControllerMessage.OrderWitnessed(NodeName witness, OperationOrdered order) ->
          to.orders.send(
              sender.equals(witness)
                  ? new OrdersEvent.WitnessAnswered(
                      read(order),
                      facts.seen(),
                      ledger.underWay(order.key()).isPresent(),
                      facts.cib().witnessAfter(witness))
                  : new OrdersEvent.WitnessAsked(sender, witness, read(order), facts.authority()));
      case ControllerMessage.OrderEnded ended -> {
        Optional<LedgerEntry> intent = ledger.underWay(ended.key());
        to.orders.send(
            new OrdersEvent.EndReported(
                ended.key(),
                intent.isPresent(),
                ended.key().expects(ended.rc()),
                intent.filter(one -> one.call().is(Task.NOTIFY)).isPresent()));
      }
      case ControllerMessage.ShutdownOrdered(Epoch epoch, NodeName node) ->
          to.orders.send(new OrdersEvent.ShutdownOrdered(sender, epoch, node, facts.authority()));
    }
  }

  private static Order read(OperationOrdered order) {
    return OrderReader.order(order.epoch(), order.to(), order.key(), order.operation());
  }

  private static void ofJoin(Router to, NodeName sender, ControllerMessage.JoinSaid said) {
    JoinMessage message = said.message();
    ControllerState before = to.state();
    JoinEvent event = new JoinEvent.MessageDelivered(sender, message);
    if (message instanceof JoinMessage.JoinRequest request) {
      // Deliver the sender's vote report before its join request. The last join request of a round
      // makes the DC count the votes at once, so the report must already be known.
      to.leadership.send(new LeadershipEvent.ReportReceived(sender, said.report()));
      if (before.join().round().isPresent() && before.nodes().bars(sender)) {
        event = new JoinEvent.RequestDeclined(sender, request, JoinAdmission.REASON);
      }
    }
    if (message instanceof JoinMessage.JoinConfirm) {
      to.nodes.send(new NodesEvent.JoinConfirmed(sender));
    }
    to.join.send(event);
    before
        .join()
        .missedBy(sender, message)
        .map(JoinEvent.RoundWanted::new)
        .ifPresent(to.join::send);
    if (message instanceof JoinMessage.JoinAck ack) {
      to.leadership.sendIfAny(facts ->
          Optional.of(new LeadershipEvent.Acknowledged(ack.epoch(), ack.to(), said.keepers()))
              .filter(_ -> facts.state().join().isAcknowledgedWithQuorum(ack.epoch())));
    }
  }
}

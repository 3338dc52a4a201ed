package io.systole.protocol.controller;

import io.systole.cib.history.Intent;
import io.systole.kernel.NodeName;
import io.systole.protocol.controller.ControllerMessage.OperationOrdered;
import io.systole.protocol.controller.ControllerMessage.OrderWitnessed;

/**
 * Lets the target of a migration confirm its order. A change of the status is accepted when the
 * DC's own replica has it. A DC and a source that are just being cut off could so begin a migration
 * of which the target's partition has no entry. Messages arrive in one order, so a target that
 * receives the request has the entry.
 */
final class MigrationWitness {
  private MigrationWitness() {}

  /** The message that begins a recorded order. Members of an earlier release confirm nothing. */
  static ControllerMessage firstMessage(DcState dc, Intent intent, OperationOrdered order) {
    if (!intent.call().is("migrate_to")
        || !dc.links().places().keySet().containsAll(dc.members())) {
      return order;
    }
    return dc.members().stream()
        .filter(node ->
            node.value().equals(intent.meta("migrate_target"))
                && !node.equals(dc.epoch().coordinator()))
        .findFirst()
        .<ControllerMessage>map(target -> new OrderWitnessed(target, order))
        .orElse(order);
  }

  /** The witness sends the DC's message back. Then the DC sends the order. */
  static void delivered(StepContext step, NodeName sender, OrderWitnessed message) {
    OperationOrdered order = message.order();
    if (!sender.equals(message.witness())) {
      if (MemberOperations.mayOrder(step, sender, order.epoch(), message.witness())) {
        step.multicast(message);
      }
    } else if (order.epoch().equals(step.state().seen())
        && step.ledger().underWay(order.key()).isPresent()) {
      step.multicast(order);
    } else {
      step.refuse(ControllerRefusal.NOT_ASKED);
    }
  }
}

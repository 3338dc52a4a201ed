package io.systole.conformance.run;

import io.systole.protocol.executor.OperationOrder;

/**
 * Checks that a step copies values from its event to its effects unchanged. This covers values that
 * the specifications leave out, such as CIB edits, orders, and the results of agents.
 */
final class EffectsMatchEventCheck implements CheckOfClusterTraces {
  private final Findings findings;

  EffectsMatchEventCheck(Findings findings) {
    this.findings = findings;
  }

  @Override
  public void read(TraceLine line) {
    TraceValue args = line.args();
    for (TraceValue effect : line.effects()) {
      switch (line.machine() + " " + line.action() + " " + effect.type()) {
        case "Cib ChangeProposed Multicast" ->
            same(line, args.only("change"), effect.at("message").only("change"));
        case "Attributes ChangeRequested Multicast" ->
            same(line, args.only("edit"), effect.at("message").only("edit"));
        case "Controller MessageDelivered Execute" ->
            same(line, order(args.at("message")), order(effect));
        case "Executor EpochSeen RememberEpoch", "Executor Ordered RememberEpoch" ->
            same(line, args.only("epoch"), effect.only("epoch"));
        case "Executor Ordered RememberOrder" ->
            same(line, args.at("order").only("key"), effect.only("key"));
        case "Executor Ordered Run" -> ran(line, effect.at("call"));
        case "Executor Ended Tell" -> reported(line, effect.at("entry"));
        default -> {}
      }
    }
  }

  /**
   * The parts of an order that the controller must pass on unchanged. The parameter {@code
   * LAST_REMOTE_CALL} is omitted, because the controller adds it for remote nodes.
   */
  private static TraceValue order(TraceValue order) {
    TraceValue operation = TracedOrderReader.ofXml(order.at("operation"));
    return TraceValue.of(
        "order", order.only("epoch", "key"),
        "operation", operation.without("parameters"),
        "parameters", operation.at("parameters").without(OperationOrder.LAST_REMOTE_CALL));
  }

  /**
   * Checks that the agent call matches its order. Parameters are not compared, because the executor
   * might use the parameters from the resource's start instead.
   */
  private void ran(TraceLine line, TraceValue call) {
    TraceValue order = line.args().at("order");
    if (call.at("order", "key").equals(order.at("key")) && !call.at("again").isTrue()) {
      same(
          line,
          order.only("resource", "operation"),
          call.at("order").only("resource", "operation"));
    }
  }

  private void reported(TraceLine line, TraceValue entry) {
    if (entry.at("callId").equals(line.args().at("callId"))) {
      same(
          line,
          line.args().at("outcome").only("rcCode", "opStatus"),
          entry.at("outcome").only("rcCode", "opStatus"));
    }
  }

  private void same(TraceLine line, TraceValue received, TraceValue passed) {
    passed
        .differenceFrom(received)
        .ifPresent(how ->
            findings.notAsSent(
                line.place(),
                line.life() + " passes on another value than " + line.action() + " has: " + how));
  }
}

package io.systole.refinement.recovery;

import io.systole.cib.graph.TransitionKey;
import io.systole.cib.history.Intent;
import io.systole.conformance.tla.Tla;
import io.systole.kernel.NodeName;
import io.systole.protocol.operations.ActionLimits;
import io.systole.protocol.operations.Ending;
import io.systole.protocol.operations.LedgerEffect;
import io.systole.protocol.operations.LedgerState;
import io.systole.protocol.operations.OrderRequest;
import io.systole.protocol.operations.WaitingOrders;
import java.util.Collection;
import java.util.List;

/** The states and effects of the ledger as values of {@code LedgerNode}. */
final class LedgerValues {
  private LedgerValues() {}

  static Tla state(LedgerState state) {
    return Tla.record(
        "open", Tla.of(state.open()),
        "entries", intents(state.entries().values()),
        "waiting", Tla.tuple(byTurn(state.waiting()).stream().map(LedgerValues::request).toList()),
        "last", intents(state.writes().last()),
        "writing", Tla.of(state.writes().underWay()),
        "unsent", Tla.tuple(keys(state.writes().unsent())),
        "settledFor", Tla.tuple(state.settledFor().map(LedgerValues::limits).stream().toList()));
  }

  static Tla effect(LedgerEffect effect) {
    Tla type = Tla.of(effect.getClass().getSimpleName());
    return switch (effect) {
      case LedgerEffect.WriteLedger write ->
          Tla.record("type", type, "entries", intents(write.entries()));
      case LedgerEffect.SendOrder(Intent intent) ->
          Tla.record("type", type, "intent", intent(intent));
      case LedgerEffect.StartDeadline(Intent intent) ->
          Tla.record("type", type, "intent", intent(intent));
      case LedgerEffect.CancelDeadline(TransitionKey key) ->
          Tla.record("type", type, "key", Tla.of(key.action()));
      case LedgerEffect.AskExecutor(NodeName performer) ->
          Tla.record("type", type, "performer", node(performer));
      case LedgerEffect.ReportEnd(Intent intent, Ending ending) ->
          Tla.record("type", type, "intent", intent(intent), "ending", Tla.of(ending.name()));
    };
  }

  static Tla intents(Collection<Intent> intents) {
    return Tla.set(intents.stream().map(LedgerValues::intent).toList());
  }

  static List<Tla> keys(Collection<TransitionKey> keys) {
    return keys.stream().map(key -> Tla.of(key.action())).toList();
  }

  /** The specification has one queue in place of the machine's many. */
  private static List<OrderRequest> byTurn(WaitingOrders waiting) {
    return waiting.queues().values().stream()
        .flatMap(Collection::stream)
        .sorted()
        .map(WaitingOrders.Turn::request)
        .toList();
  }

  private static Tla request(OrderRequest request) {
    return Tla.record(
        "intent", intent(request.intent()),
        "urgent", Tla.of(request.urgent()),
        "priority", Tla.of(request.priority()));
  }

  private static Tla intent(Intent intent) {
    return Tla.record(
        "key", Tla.of(intent.key().action()),
        "call", call(intent.call()),
        "stage", Tla.of(intent.stage().name()),
        "kept", Tla.of(intent.kept()));
  }

  private static Tla call(Intent.Call call) {
    String other = call.agent().isFenceDevice() ? "device" : "service";
    return Tla.record(
        "resource", Tla.of(call.resource()),
        "agent", Tla.of(call.agent().isConnection() ? "connection" : other),
        "operation", Tla.of(call.operation()),
        "recurs", Tla.of(call.recurs()),
        "node", node(call.node()),
        "performer", node(call.performer()));
  }

  private static Tla limits(ActionLimits limits) {
    return Tla.record(
        "members", Tla.set(limits.members().stream().map(LedgerValues::node).toList()),
        "unheard", Tla.of(limits.unheard()),
        "places", Tla.of(limits.otherPlaces().count()),
        "withProbes", Tla.of(limits.otherPlaces().withProbes()),
        "batch", Tla.of(limits.batch()),
        "migrations", Tla.of(limits.migrations()));
  }

  private static Tla node(NodeName node) {
    return Tla.of(Integer.parseInt(node.value()));
  }
}

package io.systole.conformance.binding;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSortedSet;
import com.google.common.collect.Iterables;
import com.google.common.collect.Lists;
import io.systole.cib.graph.TransitionKey;
import io.systole.cib.history.LedgerEntry;
import io.systole.conformance.tla.Tla;
import io.systole.kernel.NodeName;
import io.systole.protocol.operations.LedgerEffect;
import io.systole.protocol.operations.LedgerEntryOutcome;
import io.systole.protocol.operations.LedgerEvent;
import io.systole.protocol.operations.LedgerState;
import io.systole.protocol.operations.OrderAdmissionLimits;
import io.systole.protocol.operations.OrderRequest;
import io.systole.protocol.operations.WaitingOrders;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.ToIntFunction;

/**
 * Converts the ledger's states, events and effects for {@code spec/recovery/LedgerNode}.
 *
 * @param numbers maps the keys of orders to numbers that sort like the keys
 * @param places builds the TLA+ record of how many operations a node may run at once
 */
public record LedgerBinding(
    Function<NodeName, Tla> nodes,
    ToIntFunction<TransitionKey> numbers,
    Function<OrderAdmissionLimits, Tla.Function> places)
    implements SpecificationBinding<LedgerState, LedgerEvent, LedgerEffect> {

  /**
   * The most open operations per node; a copy of {@code OpenOperationCounter.MAX_PER_NODE}. The
   * specification lacks this limit, so steps with more operations are not checked.
   */
  private static final int LANE = 160;

  /** Creates a binding for this state and event. Empty if the specification omits the case. */
  public static Optional<LedgerBinding> of(LedgerState pre, LedgerEvent event) {
    List<LedgerEntry> intents = new ArrayList<>(pre.entries().values());
    byTurn(pre.waiting()).forEach(request -> intents.add(request.intent()));
    Set<NodeName> sites = new TreeSet<>(Lists.transform(intents, one -> one.call().node()));
    if (event instanceof LedgerEvent.DispatchDue(OrderAdmissionLimits limits, _)
        && (intents.size() > LANE || sites.stream().map(limits::placesOf).distinct().count() > 1)) {
      return Optional.empty();
    }
    intents.addAll(pre.writes().last());
    TreeSet<TransitionKey> keys = new TreeSet<>();
    switch (event) {
      case LedgerEvent.LedgerOpened opened ->
          Iterables.addAll(intents, Iterables.concat(opened.recorded(), opened.reported()));
      case LedgerEvent.OrderRequested(OrderRequest request) -> intents.add(request.intent());
      default -> {}
    }
    keys.addAll(pre.foreign());
    intents.forEach(intent -> keys.add(intent.key()));
    ImmutableList<TransitionKey> ordered = ImmutableSortedSet.copyOf(keys).asList();
    return Optional.of(
        new LedgerBinding(
            node -> Tla.of(NodeName.key(node.value())),
            key -> ordered.indexOf(key) + 1,
            limits ->
                // The specification has one limit of concurrent operations for all nodes, so use
                // the first node's limit. Also add all nodes' limits as text, so that a change of
                // any limit is visible to the specification.
                places(
                        sites.stream()
                            .findFirst()
                            .map(limits::placesOf)
                            .orElse(limits.otherPlaces()))
                    .with("perNode", Tla.of(limits.places() + " " + limits.otherPlaces()))));
  }

  /** Converts a node's limit on concurrent operations to a TLA+ record. */
  public static Tla.Function places(OrderAdmissionLimits.Places all) {
    return (Tla.Function)
        Tla.record("places", Tla.of(all.count()), "withProbes", Tla.of(all.withProbes()));
  }

  @Override
  public Tla event(LedgerEvent event) {
    Tla.Function typed =
        (Tla.Function) Tla.record("type", Tla.of(event.getClass().getSimpleName()));
    return switch (event) {
      case LedgerEvent.LedgerOpened opened ->
          typed
              .with("recorded", intents(opened.recorded()))
              .with("reported", intents(opened.reported()));
      case LedgerEvent.ClaimsInherited inherited ->
          typed
              .with("recorded", claims().of(inherited.recorded().stream()))
              .with("found", Tla.tuple(Lists.transform(inherited.found(), claims()::of)))
              .with("around", claims().of(inherited.around()))
              .with("refusals", Tla.of(inherited.refusals()));
      case LedgerEvent.SurroundingsRead read -> typed.with("around", claims().of(read.around()));
      case LedgerEvent.ResourceSeen seen ->
          typed
              .with("sighting", claims().of(seen.sighting()))
              .with("key", Tla.tuple(keys(seen.key().stream().toList())));
      case LedgerEvent.FencingOrdered(NodeName node, boolean again) ->
          typed.with("node", node(node)).with("again", Tla.of(again));
      case LedgerEvent.FencingConfirmed(NodeName node) -> typed.with("node", node(node));
      case LedgerEvent.OrderRequested(OrderRequest request) ->
          typed.with("request", request(request));
      case LedgerEvent.DispatchDue due -> typed.with("limits", limits(due.limits()));
      case LedgerEvent.OperationEnded(TransitionKey key, LedgerEntryOutcome ending) ->
          typed.with("key", key(key)).with("ending", Tla.of(ending.name()));
      case LedgerEvent.NodeFenced(NodeName node) -> typed.with("node", node(node));
      case LedgerEvent.EntryReleased(TransitionKey key) -> typed.with("key", key(key));
      case LedgerEvent.DeadlinePassed(TransitionKey key) -> typed.with("key", key(key));
      case LedgerEvent.PlanDropped _, LedgerEvent.LedgerWritten _, LedgerEvent.LedgerClosed _ ->
          typed;
    };
  }

  @Override
  public Tla state(LedgerState state) {
    return Tla.record(
        "open", Tla.of(state.open()),
        "entries", intents(state.entries().values()),
        "waiting", Tla.tuple(byTurn(state.waiting()).stream().map(this::request).toList()),
        "foreign", Tla.set(keys(state.foreign())),
        "claims", claims().of(state.holdings().claims().stream()),
        "around", claims().of(state.holdings().around()),
        "refused", claims().ofRefused(state.refusals().orders()),
        "refusals", Tla.of(state.refusals().count()),
        "last", intents(state.writes().last()),
        "lastClaims", claims().of(state.writes().claims().stream()),
        "lastRefused", claims().ofRefused(state.writes().refused()),
        "writing", Tla.of(state.writes().underWay()),
        "unsent", Tla.tuple(keys(state.writes().unsent())),
        "settledFor", Tla.tuple(state.settledFor().map(this::limits).stream().toList()));
  }

  @Override
  public Tla effect(LedgerEffect effect) {
    Tla type = Tla.of(effect.getClass().getSimpleName());
    return switch (effect) {
      case LedgerEffect.WriteLedger write ->
          Tla.record(
              "type", type,
              "entries", intents(write.entries()),
              "changed", claims().of(write.claims().changed().stream()),
              "ended", claims().of(write.claims().ended().stream()),
              "refused", claims().ofRefused(write.claims().refused()),
              "refusals", Tla.of(write.claims().refusals()));
      case LedgerEffect.ReportRefusal refusal ->
          Tla.record("type", type, "order", claims().of(refusal.order()));
      case LedgerEffect.ReportOpenClaim _ -> Tla.record("type", type);
      case LedgerEffect.SendOrder(LedgerEntry intent) ->
          Tla.record("type", type, "intent", intent(intent));
      case LedgerEffect.StartDeadline(LedgerEntry intent) ->
          Tla.record("type", type, "intent", intent(intent));
      case LedgerEffect.CancelDeadline(TransitionKey key) ->
          Tla.record("type", type, "key", key(key));
      case LedgerEffect.AskExecutor(NodeName performer) ->
          Tla.record("type", type, "performer", node(performer));
      case LedgerEffect.ReportEnd(LedgerEntry intent, LedgerEntryOutcome ending) ->
          Tla.record("type", type, "intent", intent(intent), "ending", Tla.of(ending.name()));
    };
  }

  public Tla intents(Collection<LedgerEntry> intents) {
    return Tla.set(intents.stream().map(this::intent).toList());
  }

  public List<Tla> keys(Collection<TransitionKey> keys) {
    return keys.stream().map(this::key).toList();
  }

  /** Merges the queues of waiting orders, because the specification has a single queue. */
  private static List<OrderRequest> byTurn(WaitingOrders waiting) {
    return waiting.queues().values().stream()
        .flatMap(Collection::stream)
        .sorted()
        .map(WaitingOrders.Turn::request)
        .toList();
  }

  private Tla request(OrderRequest request) {
    return Tla.record(
        "intent", intent(request.intent()),
        "urgent", Tla.of(request.urgent()),
        "priority", Tla.of(request.priority()));
  }

  private Tla intent(LedgerEntry intent) {
    return Tla.record(
        "key", key(intent.key()),
        "call", call(intent.call()),
        "target", node(intent.target()),
        "digest", Tla.of(intent.details().digest()),
        "stage", Tla.of(intent.stage().name()),
        "kept", Tla.of(intent.kept()));
  }

  private Tla call(LedgerEntry.Call call) {
    String other = call.agent().isFenceDevice() ? "device" : "service";
    return Tla.record(
        "resource", ClaimTlaValues.id(call.resource()),
        "agent", Tla.of(call.agent().isConnection() ? "connection" : other),
        "operation", Tla.of(call.operation()),
        "recurs", Tla.of(call.recurs()),
        "node", node(call.node()),
        "performer", node(call.performer()));
  }

  private Tla limits(OrderAdmissionLimits limits) {
    return places
        .apply(limits)
        .with("members", Tla.set(limits.members().stream().map(this::node).toList()))
        .with("unheard", Tla.of(limits.unheard()))
        .with("batch", Tla.of(limits.batch()))
        .with("migrations", Tla.of(limits.migrations()));
  }

  private ClaimTlaValues claims() {
    return new ClaimTlaValues(nodes);
  }

  private Tla node(NodeName node) {
    return nodes.apply(node);
  }

  private Tla key(TransitionKey key) {
    return Tla.of(numbers.applyAsInt(key));
  }
}

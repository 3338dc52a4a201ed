package io.systole.refinement.status;

import static com.google.common.collect.ImmutableSet.toImmutableSet;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Lists;
import io.systole.cib.Cib;
import io.systole.cib.CibException;
import io.systole.cib.graph.GraphAction;
import io.systole.cib.graph.TransitionKey;
import io.systole.cib.history.LedgerEntry;
import io.systole.cib.history.ObservedRole;
import io.systole.conformance.binding.RecordToTlaConverter;
import io.systole.conformance.tla.Tla;
import io.systole.kernel.Epoch;
import io.systole.kernel.NodeName;
import io.systole.kernel.View;
import io.systole.protocol.controller.CibFactCollector;
import io.systole.protocol.controller.ControllerState;
import io.systole.protocol.nodes.FencingPolicy;
import io.systole.protocol.nodes.NodeLossFacts;
import io.systole.protocol.operations.LedgerEvent;
import io.systole.protocol.operations.Order;
import io.systole.protocol.operations.OrderRequest;
import io.systole.protocol.operations.OrdersEvent;
import io.systole.protocol.planning.PlannerEffect;
import io.systole.protocol.status.ClaimReader;
import io.systole.protocol.status.ExecutablePlanAction;
import io.systole.protocol.status.LedgerTakeover;
import io.systole.protocol.status.LostNodeReader;
import io.systole.protocol.status.NodeReader;
import io.systole.protocol.status.OrderReader;
import io.systole.protocol.status.PlanReader;
import io.systole.protocol.status.StatusState;
import io.systole.xml.Element;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Asks the readers of {@code protocol.status}, and gives their answers as the specification does.
 */
record Answers(StatusState status, SpecCib cib, SpecScope scope) {

  static final RecordToTlaConverter VALUES = new RecordToTlaConverter(SpecCib.NAMES);

  List<Tla> to(SpecEvent.Question question) {
    OrderReader orders = new OrderReader(status, SpecCib.SELF);
    CibFactCollector facts = facts();
    return switch (question) {
      case SpecEvent.NodeAsked asked -> List.of(node(asked.node()));
      case SpecEvent.QuestionAsked _ -> values(CibReader.read(question(), cib));
      case SpecEvent.LimitsAsked _ ->
          List.of(fields("limits", facts.limits(), "at", status.capacity().nowSeconds()));
      case SpecEvent.InheritedAsked asked ->
          values(
              LedgerTakeover.inherited(
                  status.cib(),
                  facts.ids(),
                  scope.dcRound().orElseThrow().members(),
                  asked.intent()));
      case SpecEvent.AbsenteesAsked _ ->
          List.of(
              fields(
                  "type",
                  "Absent",
                  "nodes",
                  LedgerTakeover.absentPerformers(
                      status,
                      state().ledger().underWay(),
                      scope.dcRound().orElseThrow().members())));
      case SpecEvent.ClaimsAsked asked -> List.of(inheritance(asked.writer()));
      case SpecEvent.ReturnsAsked asked ->
          values(
              Map.of(
                  "returned",
                  Set.copyOf(
                      reader(Optional.of(asked.writer()), asked.epoch())
                          .returned(state().nodes().tracker().fencings()))));
      case SpecEvent.SightingAsked asked -> List.of(sighting(asked));
      case SpecEvent.FencingAsked asked -> values(facts.fencingOrdered(asked.node()));
      case SpecEvent.WitnessAsked asked -> values(Map.of("next", facts.witnessAfter(asked.node())));
      case SpecEvent.PlanArrived(Map<String, String> attributes, long at) -> {
        Element graph = new SpecScope.Plan(List.of(), attributes).element();
        yield values(PlanReader.read(new PlannerEffect.ReadPlan(7, graph, at), status.options()));
      }
      case SpecEvent.ActionAsked(TransitionKey key) ->
          List.of(
              fields(
                  "awaiting",
                  facts.awaiting(key).map(PlanReader::planned),
                  "ofFencing",
                  facts.actionOf(SpecScope.REBOOT)));
      case SpecEvent.TaskAsked _ -> task(firstAction());
      case SpecEvent.OrderArrived(SpecAction action) -> {
        Order order = action.order(state().seen());
        yield values(
            order,
            Map.of("cancels", OrderReader.cancels(order)),
            SpecAction.Contents.of(orders.forExecutor(order).without("transition-key")));
      }
      case SpecEvent.OrderRecorded(LedgerEntry intent) -> {
        OrdersEvent.OrderRecorded event = facts.orderRecorded(intent);
        yield values(event, SpecAction.Contents.of(event.order().operation()));
      }
      case SpecEvent.Executed ended -> {
        Element result = CibWriter.resource(ended.node(), ended.resource(), ended.result());
        yield values(orders.executed(ended.key(), 0, result));
      }
      case SpecEvent.HistoryTold told -> history(told);
    };
  }

  private CibFactCollector facts() {
    return scope.facts(status);
  }

  private ControllerState state() {
    return scope.state(status);
  }

  private ClaimReader reader(Optional<NodeName> writer, long epoch) {
    Cib written =
        writer.map(dc -> CibWriter.withClaimsOf(status.cib(), dc, epoch)).orElse(status.cib());
    return scope.facts(status.holding(written, 0)).claims();
  }

  private Tla inheritance(Optional<NodeName> writer) {
    ClaimReader reader = reader(writer, 0);
    var inherited =
        (LedgerEvent.ClaimsInherited)
            reader.inheritance(state().ledger().holdings().around().allowed());
    Set<Map<String, Object>> found =
        inherited.found().stream()
            .map(one ->
                Map.<String, Object>of(
                    "resource", one.resource(), "node", one.node(), "role", one.role()))
            .collect(toImmutableSet());
    return VALUES.of(
        Map.of(
            "present", inherited.around().present(),
            "unfenced", inherited.around().unfenced(),
            "fenced", Set.copyOf(state().nodes().tracker().fencedNodes()),
            "found", found));
  }

  private Tla sighting(SpecEvent.SightingAsked asked) {
    Optional<ObservedRole> seen =
        facts()
            .sightings()
            .seen(asked.node(), asked.resource(), Optional.empty())
            .map(event -> ((LedgerEvent.ResourceSeen) event).sighting());
    return fields(
        "role",
        seen.flatMap(ObservedRole::role).map(Enum::name).orElse("NONE"),
        "exact",
        seen.filter(ObservedRole::exact).isPresent());
  }

  private Tla node(NodeName node) {
    View members = scope.view().orElseThrow();
    NodeReader view = new NodeReader(status);
    NodeLossFacts loss = LostNodeReader.read(status, members);
    return VALUES.of(
        Map.of(
            "type",
            "NodeFacts",
            "expectations",
            view.expectations(),
            "clusterNodes",
            view.clusterNodes(),
            "remote",
            facts().isRemote(node),
            "withoutDisk",
            view.withoutDisk(members),
            "leaving",
            view.isLeaving(node),
            "letGo",
            facts().isLetGo(node),
            "loss",
            loss,
            "certainLoss",
            loss.certainTarget(FencingPolicy.of(status.options()))));
  }

  private Cib question() {
    try {
      return Cib.of(facts().schedulerInput());
    } catch (CibException e) {
      throw new AssertionError("the scheduler would receive no CIB", e);
    }
  }

  private GraphAction firstAction() {
    SpecScope.Plan plan = scope.plan().orElseThrow();
    return plan.run().graph().action(plan.actions().getFirst().id()).orElseThrow();
  }

  /** Keys are whole texts here, and each digest is the same word. */
  private List<Tla> task(GraphAction action) {
    CibFactCollector facts = facts();
    ExecutablePlanAction task = facts.task(action);
    return switch (task) {
      case ExecutablePlanAction.Release(ImmutableList<TransitionKey> keys) ->
          List.of(fields("type", "Release", "keys", Lists.transform(keys, String::valueOf)));
      case ExecutablePlanAction.Operate operation ->
          List.of(VALUES.of(facts.operationDue(action, operation)), request(operation.request()));
      case ExecutablePlanAction.Await await -> values(facts.awaitDue(action, await));
      case ExecutablePlanAction.Fence fence ->
          List.of(
              ((Tla.Function) VALUES.of(fence))
                  .with("empty", Tla.of(facts.holdsNothing(fence.target()))));
      default -> values(task);
    };
  }

  private static Tla request(OrderRequest order) {
    LedgerEntry intent = order.intent();
    Tla.Function details = (Tla.Function) VALUES.of(intent.details());
    Tla digest = Tla.of(intent.details().digest().replaceFirst("^[0-9a-f]{32}$", "digest"));
    Tla.Function request = (Tla.Function) VALUES.of(order);
    return request
        .with("key", Tla.of(intent.key().toString()))
        .with(
            "intent",
            ((Tla.Function) VALUES.of(intent)).with("details", details.with("digest", digest)));
  }

  private List<Tla> history(SpecEvent.HistoryTold told) {
    Element history = told.told().element();
    var standing = facts().ownHistory(history);
    String conflict =
        standing
            .conflict()
            .map(text -> text.contains("has no watchdog") ? "no watchdog" : "too short")
            .orElse("");
    Epoch seen = state().seen();
    return values(
        Map.of("holding", standing.holding(), "conflict", conflict, "inView", standing.hadView()),
        facts()
            .historyArrived(
                history, Lists.transform(told.outstanding(), action -> action.order(seen))));
  }

  private static List<Tla> values(Object... values) {
    return Stream.of(values).map(VALUES::of).toList();
  }

  static Tla fields(String name, Object value, String other, Object otherValue) {
    return VALUES.of(Map.of(name, value, other, otherValue));
  }
}

package io.systole.refinement.status;

import static com.google.common.collect.ImmutableSet.toImmutableSet;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Lists;
import io.systole.cib.Cib;
import io.systole.cib.CibException;
import io.systole.cib.graph.GraphAction;
import io.systole.cib.graph.TransitionKey;
import io.systole.cib.history.Intent;
import io.systole.cib.history.Sighting;
import io.systole.conformance.binding.RecordValues;
import io.systole.conformance.tla.Tla;
import io.systole.kernel.Epoch;
import io.systole.kernel.NodeName;
import io.systole.kernel.View;
import io.systole.protocol.nodes.DcRound;
import io.systole.protocol.nodes.ParticipationEvent;
import io.systole.protocol.operations.LedgerEvent;
import io.systole.protocol.operations.Order;
import io.systole.protocol.operations.OrdersEvent;
import io.systole.protocol.planning.PlannerEffect;
import io.systole.protocol.planning.PlannerEvent;
import io.systole.protocol.status.ClaimReader;
import io.systole.protocol.status.LedgerTakeover;
import io.systole.protocol.status.OrderReader;
import io.systole.protocol.status.PlanReader;
import io.systole.protocol.status.PlanTask;
import io.systole.protocol.status.StatusState;
import io.systole.protocol.status.StatusView;
import io.systole.xml.Element;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Asks the readers of {@code protocol.status}, and gives their answers as the specification does.
 */
record Answers(StatusView view, SpecCib cib, SpecScope scope) {

  static final RecordValues VALUES = new RecordValues(SpecCib.NAMES);

  List<Tla> to(SpecEvent.Question question) {
    OrderReader orders = new OrderReader(view);
    PlanReader plan = new PlanReader(view);
    return switch (question) {
      case SpecEvent.NodeAsked asked -> List.of(node(asked.node()));
      case SpecEvent.QuestionAsked _ -> values(CibReader.read(question(), cib));
      case SpecEvent.LimitsAsked _ ->
          List.of(
              fields("limits", view.limits(dcRound()), "at", view.state().capacity().nowSeconds()));
      case SpecEvent.InheritedAsked asked -> values(LedgerTakeover.inherited(view, asked.intent()));
      case SpecEvent.AbsenteesAsked _ ->
          List.of(
              fields("type", "Absent", "nodes", LedgerTakeover.absentPerformers(view, dcRound())));
      case SpecEvent.ClaimsAsked asked -> List.of(inheritance(asked.writer()));
      case SpecEvent.ReturnsAsked asked ->
          values(
              Map.of(
                  "returned",
                  Set.copyOf(reader(Optional.of(asked.writer()), asked.epoch()).returned())));
      case SpecEvent.SightingAsked asked -> List.of(sighting(asked));
      case SpecEvent.FencingAsked asked ->
          values(new ClaimReader(view).fencingOrdered(asked.node()));
      case SpecEvent.WitnessAsked asked ->
          values(Map.of("next", orders.witnessAfter(asked.node())));
      case SpecEvent.PlanArrived(Map<String, String> attributes, long at) -> {
        Element graph = new SpecScope.Plan(List.of(), attributes).element();
        yield values(plan.read(new PlannerEffect.ReadPlan(7, graph, at)));
      }
      case SpecEvent.ActionAsked(TransitionKey key) ->
          List.of(
              fields(
                  "awaiting",
                  plan.awaiting(key).map(PlanReader::planned),
                  "ofFencing",
                  plan.actionOf(SpecScope.REBOOT)));
      case SpecEvent.TaskAsked _ -> task(plan.task(firstAction()));
      case SpecEvent.OrderArrived(SpecAction action) -> {
        Order order = action.order(view.scope().join().seen());
        yield values(
            order,
            Map.of("cancels", OrderReader.cancels(order)),
            SpecAction.Contents.of(orders.forExecutor(order).without("transition-key")));
      }
      case SpecEvent.OrderRecorded(Intent intent) -> {
        OrdersEvent.OrderRecorded event = (OrdersEvent.OrderRecorded) orders.recorded(intent);
        yield values(event, SpecAction.Contents.of(event.order().operation()));
      }
      case SpecEvent.Executed ended -> {
        Element result = CibWriter.resource(ended.node(), ended.resource(), ended.result());
        yield values(orders.executed(ended.key(), 0, result));
      }
      case SpecEvent.HistoryTold told -> history(orders, told);
    };
  }

  private DcRound dcRound() {
    return view.scope().nodes().dcRound().orElseThrow();
  }

  private ClaimReader reader(Optional<NodeName> writer, long epoch) {
    StatusState old = view.state();
    Cib written = writer.map(dc -> CibWriter.withClaimsOf(old.cib(), dc, epoch)).orElse(old.cib());
    StatusState state =
        new StatusState(
            written, 0, old.replica(), Optional.empty(), Optional.empty(), old.capacity());
    return new ClaimReader(new StatusView(state, view.scope()));
  }

  private Tla inheritance(Optional<NodeName> writer) {
    ClaimReader reader = reader(writer, 0);
    var inherited = (LedgerEvent.ClaimsInherited) reader.inheritance();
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
            "fenced", Set.copyOf(reader.fenced()),
            "found", found));
  }

  private Tla sighting(SpecEvent.SightingAsked asked) {
    Optional<Sighting> seen =
        new ClaimReader(view)
            .seen(asked.node(), asked.resource(), Optional.empty())
            .map(event -> ((LedgerEvent.ResourceSeen) event).sighting());
    return fields(
        "role",
        seen.flatMap(Sighting::role).map(Enum::name).orElse("NONE"),
        "exact",
        seen.filter(Sighting::exact).isPresent());
  }

  private Tla node(NodeName node) {
    View members = scope.view().orElseThrow();
    return VALUES.of(
        Map.of(
            "type", "NodeFacts",
            "expectations", view.expectations(),
            "clusterNodes", view.clusterNodes(),
            "remote", view.isRemote(node),
            "withoutDisk", view.withoutDisk(members),
            "leaving", view.isLeaving(node),
            "letGo", view.isLetGo(node),
            "certainLoss", view.certainLoss(members)));
  }

  private Cib question() {
    try {
      return Cib.of(view.question(dcRound()));
    } catch (CibException e) {
      throw new AssertionError("the scheduler would receive no CIB", e);
    }
  }

  private GraphAction firstAction() {
    SpecScope.Plan plan = scope.plan().orElseThrow();
    return plan.run().graph().action(plan.actions().getFirst().id()).orElseThrow();
  }

  /** Keys are whole texts here, and each digest is the same word. */
  private static List<Tla> task(PlanTask task) {
    if (task instanceof PlanTask.Release(ImmutableList<TransitionKey> keys)) {
      return List.of(fields("type", "Release", "keys", Lists.transform(keys, String::valueOf)));
    }
    if (!(task instanceof PlanTask.ForPlanner(PlannerEvent.OperationDue due))) {
      return values(task);
    }
    Intent intent = due.request().intent();
    Tla.Function details = (Tla.Function) VALUES.of(intent.details());
    Tla digest = Tla.of(intent.details().digest().replaceFirst("^[0-9a-f]{32}$", "digest"));
    Tla.Function request = (Tla.Function) VALUES.of(due.request());
    return List.of(
        VALUES.of(task),
        request
            .with("key", Tla.of(intent.key().toString()))
            .with(
                "intent",
                ((Tla.Function) VALUES.of(intent))
                    .with("details", details.with("digest", digest))));
  }

  private List<Tla> history(OrderReader orders, SpecEvent.HistoryTold told) {
    Element history = told.told().element();
    var standing = (ParticipationEvent.HistoryArrived) orders.standing(history);
    String conflict =
        standing
            .conflict()
            .map(text -> text.contains("has no watchdog") ? "no watchdog" : "too short")
            .orElse("");
    Epoch seen = view.scope().join().seen();
    return values(
        Map.of("holding", standing.holding(), "conflict", conflict, "inView", standing.hadView()),
        orders.history(history, Lists.transform(told.outstanding(), action -> action.order(seen))));
  }

  private static List<Tla> values(Object... values) {
    return Stream.of(values).map(VALUES::of).toList();
  }

  static Tla fields(String name, Object value, String other, Object otherValue) {
    return VALUES.of(Map.of(name, value, other, otherValue));
  }
}

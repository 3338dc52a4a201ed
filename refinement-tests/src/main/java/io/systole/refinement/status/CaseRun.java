package io.systole.refinement.status;

import static com.google.common.collect.ImmutableSet.toImmutableSet;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.ImmutableSortedSet;
import com.google.common.collect.Lists;
import com.google.common.collect.Maps;
import io.systole.cib.Cib;
import io.systole.cib.edit.CibEdit;
import io.systole.cib.edit.CibEdits;
import io.systole.cib.edit.EditResult;
import io.systole.cib.graph.TransitionKey;
import io.systole.cib.history.ClaimSection;
import io.systole.cib.history.LedgerEntry;
import io.systole.conformance.tla.Tla;
import io.systole.kernel.Epoch;
import io.systole.kernel.NodeName;
import io.systole.kernel.Step;
import io.systole.kernel.View;
import io.systole.protocol.controller.CibFactCollector;
import io.systole.protocol.controller.ControllerConstants;
import io.systole.protocol.evidence.RecoveryOnEvidenceOption;
import io.systole.protocol.nodes.Nodes;
import io.systole.protocol.nodes.NodesEffect;
import io.systole.protocol.nodes.NodesEvent;
import io.systole.protocol.operations.LedgerEvent;
import io.systole.protocol.operations.Order;
import io.systole.protocol.operations.OrdersEffect;
import io.systole.protocol.operations.OutstandingResults;
import io.systole.protocol.planning.PlanStage;
import io.systole.protocol.planning.Planner;
import io.systole.protocol.planning.PlannerEvent;
import io.systole.protocol.planning.PlannerState;
import io.systole.protocol.status.ResultInCib;
import io.systole.protocol.status.Status;
import io.systole.protocol.status.StatusEffect;
import io.systole.protocol.status.StatusEvent;
import io.systole.protocol.status.StatusState;
import io.systole.protocol.watchdog.WatchdogTargets;
import io.systole.refinement.alphabet.RecordReader;
import io.systole.xml.Element;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** Lets the code take the events of one case, and applies the edits that it proposes. */
public final class CaseRun {

  private static final long ARRIVAL = 50;
  private static final RecordReader READER = new RecordReader(SpecCib.NAMES);
  private static final ImmutableSet<String> OWN_EVENTS =
      RecordReader.variants(SpecEvent.class).map(Class::getSimpleName).collect(toImmutableSet());

  private final List<Tla> does = new ArrayList<>();
  private SpecScope scope;
  private SpecCib arrived;
  private Cib written;
  private StatusState state;

  /** A case without its events. */
  public record Start(
      SpecScope scope,
      SpecCib cib,
      Optional<ImmutableSortedMap<NodeName, ImmutableSortedMap<String, String>>> attributes) {}

  private CaseRun(Start start) {
    scope = start.scope();
    arrived = start.cib();
    written = CibWriter.cib(arrived);
    state =
        StatusState.INITIAL
            .holding(written, ARRIVAL)
            .withAttributes(start.attributes())
            .withDaemonFault(daemonFault());
  }

  private Optional<String> daemonFault() {
    return scope.state(StatusState.INITIAL).participation().daemonFault();
  }

  /** Spec: {@code Status!Answer}. */
  static Tla answer(Tla.Function given) {
    CaseRun run = new CaseRun(READER.read(given, Start.class));
    for (Tla event : ((Tla.Function) given.get("events")).pairs().values()) {
      if (OWN_EVENTS.contains(READER.read(((Tla.Function) event).get("type"), String.class))) {
        run.take(READER.read(event, SpecEvent.class));
      } else {
        run.step(READER.read(event, StatusEvent.class));
      }
    }
    Tla cib = Answers.VALUES.of(CibReader.read(run.written, run.arrived));
    return Tla.record("cib", cib, "does", Tla.tuple(run.does));
  }

  private void take(SpecEvent event) {
    CibFactCollector facts = scope.facts(state);
    switch (event) {
      case SpecEvent.CibChanged(SpecCib cib, long at) -> {
        arrived = cib;
        written = CibWriter.cib(cib);
        step(facts.cibChanged(written, at));
      }
      case SpecEvent.EditsMade _ -> step(facts.cibChanged(written, state.cibAtSeconds()));
      case SpecEvent.LedgerChanged changed -> {
        var claims =
            new ClaimSection.Update(ImmutableList.of(), ImmutableList.of(), ImmutableList.of(), 0);
        step(
            new StatusEvent.LedgerChanged(
                changed.entries(), claims, new Epoch(scope.seen(), SpecCib.SELF)));
      }
      case SpecEvent.ScopeChanged changed -> scope = changed.scope();
      case SpecEvent.ChangesHeld changes ->
          step(facts.changesHeld(changes.held().map(CibWriter::cib)));
      case SpecEvent.PlanStarted(int batch, int migrations, long at) -> {
        var limits = Map.of("batch-limit", "" + batch, "migration-limit", "" + migrations);
        step(
            new StatusEvent.PlanStarted(
                new SpecScope.Plan(List.of(), limits).run().graph(), at, members()));
      }
      case SpecEvent.ResultSeen(NodeName node, String resource) -> {
        Element history = ResultInCib.resource(state.cib().nodeState(node), resource).orElseThrow();
        derive(facts.resultRead(new ResultInCib(node, resource, history.children().getFirst())));
      }
      case SpecEvent.AttributesArrived all ->
          step(new StatusEvent.AttributesArrived(all.values(), scope.resetMillis()));
      case SpecEvent.AttributeChanged one ->
          step(facts.attributeChanged(one.node(), one.name(), one.value()));
      case SpecEvent.ViewChanged(View view) ->
          step(new StatusEvent.ViewChanged(scope.view(), view));
      case SpecEvent.FaultsChanged _ -> step(new StatusEvent.FaultsChanged(daemonFault()));
      case SpecEvent.WatchdogChanged _ ->
          step(new StatusEvent.WatchdogChanged(scope.resetMillis()));
      case SpecEvent.PeerChanged(NodesEffect change) -> write(change);
      case SpecEvent.LedgerWanted _ -> step(new StatusEvent.LedgerWanted(members()));
      case SpecEvent.EditPlanned one -> step(new StatusEvent.EditPlanned(one.edit(), facts.ids()));
      case SpecEvent.NodeLetGo(NodeName node) -> step(new StatusEvent.NodeLetGo(node, facts.ids()));
      case SpecEvent.StatesWritten _ -> facts.failuresFound().ifPresent(this::derive);
      case SpecEvent.DeviceRetryDue(String device) ->
          facts.deviceRetryDue(device).ifPresent(this::derive);
      case SpecEvent.DevicesDue _ -> facts.devicesDue().ifPresent(this::step);
      case SpecEvent.AttributesDue _ -> facts.attributesDue().ifPresent(this::step);
      case SpecEvent.FaultsDue _ -> facts.faultsObserved().ifPresent(this::decide);
      case SpecEvent.Write write ->
          step(new StatusEvent.HistoryChanged(change(write), facts.ids()));
      case SpecEvent.Question question ->
          does.addAll(new Answers(state, arrived, scope).to(question));
    }
  }

  private OrdersEffect.Write change(SpecEvent.Write write) {
    Epoch seen = new Epoch(scope.seen(), SpecCib.SELF);
    return switch (write) {
      case SpecEvent.WritePending one -> new OrdersEffect.WritePending(one.action().order(seen));
      case SpecEvent.RemovePending one -> new OrdersEffect.RemovePending(one.key());
      case SpecEvent.WriteResult one ->
          new OrdersEffect.WriteResult(
              one.key(),
              one.order().map(action -> action.order(seen)),
              one.shown(),
              Optional.of(new OutstandingResults(Order.Kind.OPERATION, 1, true))
                  .filter(_ -> one.gathered()),
              CibWriter.resource(one.node(), one.resource(), one.result()));
      case SpecEvent.WriteNotification(TransitionKey key, String resource) ->
          new OrdersEffect.WriteNotification(
              key,
              CibWriter.resource(
                  SpecCib.SELF, resource, new SpecCib.Resource(Map.of(), "", key.action())));
      case SpecEvent.WriteRefusal one ->
          new OrdersEffect.WriteRefusal(one.action().order(seen), "");
      case SpecEvent.RemoveMonitor one -> new OrdersEffect.RemoveMonitor(one.action().order(seen));
      case SpecEvent.RemoveResource one ->
          new OrdersEffect.RemoveResource(
              one.order().map(action -> action.order(seen)), one.resource());
      case SpecEvent.WriteHistory one ->
          new OrdersEffect.WriteHistory(one.told().element(), one.forRound(), one.keys());
    };
  }

  private ImmutableSortedSet<NodeName> members() {
    return scope.dcRound().orElseThrow().members();
  }

  /** Spec: {@code NodeStates!RecordFaults}. */
  private void decide(NodesEvent event) {
    new Nodes(SpecCib.SELF).step(scope.state(state).nodes(), event).effects().forEach(this::write);
  }

  private void write(NodesEffect change) {
    CibFactCollector facts = scope.facts(state);
    step(
        change instanceof NodesEffect.RecordStandings round
            ? facts.roundCompleted(round)
            : new StatusEvent.PeerChanged((NodesEffect.Recording) change, facts.ids()));
  }

  /** Spec: {@code Failures!Derive}. */
  private void derive(PlannerEvent event) {
    new Planner()
        .step(PlannerState.INITIAL.withStage(PlanStage.IDLE), event)
        .effects()
        .forEach(effect -> does.add(Answers.VALUES.of(effect)));
  }

  private void step(StatusEvent event) {
    ControllerConstants own = scope.constants();
    Step<StatusState, StatusEffect> step =
        new Status(own.self(), own.watchdogTimeout(), own.facts(), own.places()).step(state, event);
    state = step.state();
    for (StatusEffect effect : step.effects()) {
      if (effect instanceof StatusEffect.Plan(PlannerEvent.OfResults results)) {
        derive(results);
      } else {
        does.add(carryOut(effect));
      }
    }
  }

  /** The specification has the CIB after the edits, and no XML in an effect. */
  private Tla carryOut(StatusEffect effect) {
    Map<String, Object> fields = new TreeMap<>();
    switch (effect) {
      case StatusEffect.Propose batch -> {
        apply(batch.edits());
        fields.putAll(
            Map.of("type", "Propose", "purpose", batch.purpose(), "subject", batch.subject()));
      }
      case StatusEffect.ProposeResults results -> {
        apply(results.edits());
        fields.putAll(Map.of("type", "ProposeResults", "gathered", results.further().isPresent()));
      }
      case StatusEffect.Configure(ImmutableList<CibEdit> edits) -> {
        apply(edits);
        fields.put("type", "Configure");
      }
      case StatusEffect.PassResult(ResultInCib result) -> {
        fields.putAll(
            Map.of("type", "PassResult", "node", result.node(), "resource", result.resource()));
        fields.put("slot", CibReader.slot(result.resource(), result.operation()));
      }
      case StatusEffect.UpdateLedger(LedgerEvent.LedgerOpened opened) -> {
        fields.putAll(Map.of("type", "LedgerOpened", "recorded", opened.recorded()));
        fields.put("reported", Lists.transform(opened.reported(), LedgerEntry::key));
      }
      case StatusEffect.PushDevices push -> fields.putAll(devices(push));

      default -> {
        return Answers.VALUES.of(effect);
      }
    }
    return Answers.VALUES.of(fields);
  }

  private void apply(ImmutableList<CibEdit> edits) {
    written =
        switch (CibEdits.apply(written, edits)) {
          case EditResult.Applied applied -> applied.cib();
          case EditResult.Refused refused -> throw new IllegalStateException(refused.reason());
        };
  }

  private static Map<String, Object> devices(StatusEffect.PushDevices push) {
    List<Object> devices = new ArrayList<>();
    Map<String, String> watchdogs = new TreeMap<>();
    for (Element device : push.devices().children("device")) {
      Map<String, String> parameters = new TreeMap<>();
      device
          .children()
          .forEach(one -> parameters.put(one.attribute("name", ""), one.attribute("value", "")));
      if (device.id().equals(WatchdogTargets.DEVICE)) {
        watchdogs.putAll(Maps.filterKeys(parameters, name -> name.matches("(wait|refusal)-.*")));
      } else {
        devices.add(Map.of("attributes", device.attributes(), "parameters", parameters));
      }
    }
    return Map.of(
        "type",
        "PushDevices",
        "epoch",
        push.epoch(),
        "devices",
        devices,
        "levels",
        Set.copyOf(Lists.transform(push.devices().children("level"), Element::attributes)),
        "evidence",
        push.devices().has(RecoveryOnEvidenceOption.ATTRIBUTE),
        "watchdogs",
        watchdogs);
  }
}

package io.systole.refinement.status;

import static com.google.common.collect.ImmutableSet.toImmutableSet;

import com.google.common.base.Preconditions;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.Lists;
import com.google.common.collect.Maps;
import io.systole.cib.Cib;
import io.systole.cib.edit.CibEdit;
import io.systole.cib.edit.CibEdits;
import io.systole.cib.edit.EditResult;
import io.systole.cib.graph.TransitionKey;
import io.systole.cib.history.ClaimSection;
import io.systole.cib.history.Intent;
import io.systole.conformance.tla.Tla;
import io.systole.kernel.Epoch;
import io.systole.kernel.NodeName;
import io.systole.kernel.Step;
import io.systole.protocol.evidence.EvidenceOption;
import io.systole.protocol.operations.Company;
import io.systole.protocol.operations.LedgerEvent;
import io.systole.protocol.operations.Order;
import io.systole.protocol.operations.OrdersEffect;
import io.systole.protocol.status.ProposalQueue;
import io.systole.protocol.status.ProposalsEvent;
import io.systole.protocol.status.SeenResult;
import io.systole.protocol.status.Status;
import io.systole.protocol.status.StatusEffect;
import io.systole.protocol.status.StatusEvent;
import io.systole.protocol.status.StatusState;
import io.systole.protocol.status.StatusView;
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
        new StatusState(
            written,
            ARRIVAL,
            StatusState.INITIAL.replica(),
            start.attributes(),
            Optional.empty(),
            StatusState.INITIAL.capacity());
    step(new StatusEvent.TimeSeen(ARRIVAL));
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
    switch (event) {
      case SpecEvent.CibChanged(SpecCib cib, long at) -> {
        arrived = cib;
        written = CibWriter.cib(cib);
        step(new StatusEvent.CibChanged(written, at));
      }
      case SpecEvent.EditsMade _ -> step(new StatusEvent.CibChanged(written, state.cibAtSeconds()));
      case SpecEvent.LedgerChanged changed -> {
        var claims =
            new ClaimSection.Update(ImmutableList.of(), ImmutableList.of(), ImmutableList.of(), 0);
        step(new StatusEvent.LedgerChanged(changed.entries(), claims));
      }
      case SpecEvent.ScopeChanged changed -> scope = changed.scope();
      case SpecEvent.ChangesHeld changes ->
          step(new StatusEvent.ChangesHeld(changes.held().map(CibWriter::cib)));
      case SpecEvent.PlanStarted(int batch, int migrations, long at) -> {
        var limits = Map.of("batch-limit", "" + batch, "migration-limit", "" + migrations);
        step(new StatusEvent.PlanStarted(new SpecScope.Plan(List.of(), limits).run().graph(), at));
      }
      case SpecEvent.ResultSeen(NodeName node, String resource) -> {
        Element history = SeenResult.resource(state.cib().nodeState(node), resource).orElseThrow();
        step(
            new StatusEvent.ResultSeen(
                new SeenResult(node, resource, history.children().getFirst())));
      }
      case SpecEvent.Write write -> step(new StatusEvent.HistoryChanged(change(write)));
      case SpecEvent.Question question ->
          does.addAll(
              new Answers(new StatusView(state, scope.real()), arrived, scope).to(question));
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
              Optional.of(new Company(Order.Kind.OPERATION, 1, true)).filter(_ -> one.gathered()),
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

  private void step(StatusEvent event) {
    Step<StatusState, StatusEffect> step = new Status(scope.real()).step(state, event);
    state = step.state();
    step.effects().forEach(effect -> does.add(carryOut(effect)));
  }

  /** The specification has the CIB after the edits, and no XML in an effect. */
  private Tla carryOut(StatusEffect effect) {
    Map<String, Object> fields = new TreeMap<>();
    switch (effect) {
      case StatusEffect.Queue(ProposalsEvent.EditsWanted(ProposalQueue.Batch batch)) -> {
        apply(batch.round(), batch.edits());
        fields.putAll(
            Map.of("type", "Propose", "purpose", batch.purpose(), "subject", batch.subject()));
      }
      case StatusEffect.Queue(ProposalsEvent.ResultsWanted results) -> {
        apply(results.round(), results.edits());
        fields.putAll(Map.of("type", "Results", "gathered", results.company().isPresent()));
      }
      case StatusEffect.Configure(ImmutableList<CibEdit> edits) -> {
        apply(scope.real().join().seen(), edits);
        fields.put("type", "Configure");
      }
      case StatusEffect.PassResult(SeenResult result) -> {
        fields.putAll(
            Map.of("type", "PassResult", "node", result.node(), "resource", result.resource()));
        fields.put("slot", CibReader.slot(result.resource(), result.operation()));
      }
      case StatusEffect.UpdateLedger(LedgerEvent.LedgerOpened opened) -> {
        fields.putAll(Map.of("type", "LedgerOpened", "recorded", opened.recorded()));
        fields.put("reported", Lists.transform(opened.reported(), Intent::key));
      }
      case StatusEffect.PushDevices push -> fields.putAll(devices(push));
      case StatusEffect.Queue(ProposalsEvent event) -> {
        return Answers.VALUES.of(event);
      }
      default -> {
        return Answers.VALUES.of(effect);
      }
    }
    return Answers.VALUES.of(fields);
  }

  private void apply(Epoch round, ImmutableList<CibEdit> edits) {
    Preconditions.checkState(round.number() == scope.seen(), "edits of the round %s", round);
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
        push.devices().has(EvidenceOption.ATTRIBUTE),
        "watchdogs",
        watchdogs);
  }
}

package io.systole.refinement.controller;

import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.ImmutableSortedSet;
import io.systole.cib.Cib;
import io.systole.cib.FailCountKey;
import io.systole.cib.graph.TransitionKey;
import io.systole.cib.history.LedgerEntry;
import io.systole.cib.history.LedgerSection;
import io.systole.cib.lineage.StoredCib;
import io.systole.conformance.binding.NodeNumbering;
import io.systole.conformance.tla.Tla;
import io.systole.kernel.Epoch;
import io.systole.kernel.NodeName;
import io.systole.kernel.Task;
import io.systole.kernel.Trace;
import io.systole.protocol.controller.ControllerEffect;
import io.systole.protocol.controller.ControllerEvent;
import io.systole.protocol.controller.ControllerMessage;
import io.systole.protocol.controller.ControllerState;
import io.systole.protocol.nodes.LocalDaemon;
import io.systole.protocol.operations.LedgerEntryOutcome;
import io.systole.protocol.operations.LedgerEvent;
import io.systole.xml.Element;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Collects the steps of controllers that {@code ControllerNode.tla} is about, in its values. */
final class ControllerDecisions implements Trace {

  private static final NodeNumbering NAMES =
      NodeNumbering.of(
          ImmutableSortedSet.<NodeName>naturalOrder()
              .addAll(NodeNumbering.count(3).nodes())
              .add(StoredCib.BEFORE_ALL.coordinator())
              .build());

  /** One step. */
  record Decision(Tla node, Tla state, Tla.Function event, Tla ordersAfter, List<Tla> effects) {}

  private final List<Decision> decisions = new ArrayList<>();

  /** A controller's parts report their steps before it reports its own. */
  private final List<LedgerEvent.OperationEnded> ended = new ArrayList<>();

  List<Decision> all() {
    return decisions;
  }

  @Override
  public void stepped(TracedStep step) {
    if (step.event() instanceof LedgerEvent.OperationEnded end) {
      ended.add(end);
    } else if (step.pre() instanceof ControllerState pre) {

      ControllerState post = (ControllerState) step.post();
      if (!post.participation().left()) {
        event(pre, (ControllerEvent) step.event(), post)
            .ifPresent(event ->
                decisions.add(
                    new Decision(
                        NAMES.node(step.node()),
                        state(pre),
                        event,
                        orders(post),
                        effects(step, pre))));
      }
      ended.clear();
    }
  }

  private static Optional<Tla.Function> event(
      ControllerState pre, ControllerEvent event, ControllerState post) {
    if (!isSettled(pre) && isSettled(post)) {
      return Optional.of(record("type", Tla.of("Settled"), "failures", failures(post)));
    }
    return Optional.ofNullable(
        switch (event) {
          case ControllerEvent.MessageDelivered(
                  NodeName from,
                  ControllerMessage.OperationOrdered order) ->
              record(
                  "type", Tla.of("Ordered"),
                  "from", NAMES.node(from),
                  "to", NAMES.node(order.to()),
                  "epoch", NAMES.epoch(order.epoch()),
                  "key", key(order.key()));
          case ControllerEvent.HistoryTold(Element history) ->
              record(
                  "type", Tla.of("HistoryTold"),
                  "ended", Tla.set(ended(history)));
          case ControllerEvent.Executed over -> over(over.key());
          case ControllerEvent.ExecuteRefused over -> over(over.key());
          case ControllerEvent.OrderOutdated over -> over(over.key());
          case ControllerEvent.OperationCancelled over -> over(over.key());
          case ControllerEvent.ResourceForgotten over -> over(over.key());
          case ControllerEvent.CibChanged changed when pre.dc().isPresent() -> {
            Set<Tla.Function> known = results(pre.status().cib()).collect(Collectors.toSet());
            yield record(
                "type", Tla.of("ResultsSeen"),
                "results",
                    Tla.set(
                        results(changed.cib()).filter(result -> !known.contains(result)).toList()));
          }
          default -> null;
        });
  }

  private static List<Tla> ended(Element history) {
    return Stream.<Tla>concat(
            results("", history).map(result -> result.get("key")),
            history
                .descendants()
                .flatMap(one -> one.attribute(LedgerSection.LAST_NOTIFICATION).stream())
                .map(Tla::of))
        .toList();
  }

  private static Tla.Function over(TransitionKey key) {
    return record("type", Tla.of("OrderOver"), "key", key(key));
  }

  /** Those of the members; none while the counts are not known. */
  private static Tla failures(ControllerState dc) {
    Set<NodeName> members =
        dc.status().attributes().isEmpty() ? Set.of() : dc.dc().orElseThrow().members();
    return Tla.set(
        members.stream()
            .flatMap(node -> dc.status().cib().nodeState(node).stream())
            .flatMap(node -> results(node.attribute("uname", ""), node))
            .filter(result -> result.get("entry").toString().contains("_last_failure_0"))
            .toList());
  }

  private static Stream<Tla.Function> results(Cib cib) {
    return cib.status().children("node_state").stream()
        .flatMap(node -> results(node.attribute("uname", ""), node));
  }

  private static Stream<Tla.Function> results(String node, Element history) {
    return history
        .descendants()
        .filter(element -> element.is("lrm_resource"))
        .flatMap(resource ->
            resource.children("lrm_rsc_op").stream()
                .filter(entry -> !entry.attribute("op-status", "").equals("-1"))
                .map(entry -> result(node, resource.id(), entry)));
  }

  private static Tla.Function result(String node, String resource, Element entry) {
    TransitionKey key = TransitionKey.parse(entry.attribute("transition-key", "")).orElseThrow();
    String operation = entry.attribute("operation", "");
    int interval = Integer.parseInt(entry.attribute("interval", "0"));
    boolean expected =
        entry.attribute("op-status", "").equals("0")
            && key.expects(Integer.parseInt(entry.attribute("rc-code", "")));
    return record(
        "entry", Tla.of(entry.id() + " " + entry.digest()),
        "key", key(key),
        "expected", Tla.of(expected),
        "operation", Tla.of(operation),
        "recurs", Tla.of(interval > 0),
        "counter",
            Tla.of(node + " " + FailCountKey.of(resource, operation, interval).timeAttribute()),
        "at", date(entry.attribute("last-rc-change", "-1")));
  }

  /** TLC's numbers end in 2038. The specification only asks whether two dates are equal. */
  private static Tla date(String seconds) {
    return Tla.of(Long.parseLong(seconds) % Integer.MAX_VALUE);
  }

  private static Tla state(ControllerState state) {
    Map<Tla, Tla> counted = new TreeMap<>();
    state
        .status()
        .attributes()
        .orElse(ImmutableSortedMap.of())
        .forEach((of, values) ->
            values.forEach((name, value) -> {
              if (FailCountKey.ofTime(name).isPresent()) {
                counted.put(Tla.of(of + " " + name), date(value));
              }
            }));
    Optional<Epoch> confirmed = state.join().confirmed();
    return Tla.record(
        "orders", orders(state),
        "seen", NAMES.epoch(state.seen()),
        "confirmed", Tla.tuple(confirmed.stream().map(NAMES::epoch).toList()),
        "executor", Tla.of(state.participation().has(LocalDaemon.EXECUTOR)),
        "settled", Tla.of(isSettled(state)),
        "awaited", Tla.set(awaited(state).map(ControllerDecisions::key).toList()),
        "counted", Tla.function(counted));
  }

  /** A notification leaves no result in the history. */
  private static Stream<TransitionKey> awaited(ControllerState state) {
    return state.ledger().underWay().stream()
        .filter(intent -> !intent.call().is(Task.NOTIFY))
        .map(LedgerEntry::key);
  }

  private List<Tla> effects(TracedStep step, ControllerState pre) {
    List<Tla> effects = new ArrayList<>();
    for (Object effect : step.effects()) {
      switch (effect) {
        case ControllerEffect.Execute order -> effects.add(pass(order.key()));
        case ControllerEffect.CancelOperation order -> effects.add(pass(order.key()));
        case ControllerEffect.UpdateAttribute(NodeName node, String name, Optional<String> at)
            when FailCountKey.ofTime(name).isPresent() && at.isPresent() ->
            effects.add(
                Tla.record(
                    "type",
                    Tla.of("Count"),
                    "counter",
                    Tla.of(node + " " + name),
                    "at",
                    date(at.get())));
        default -> {}
      }
    }
    for (LedgerEvent.OperationEnded end : ended) {
      awaited(pre)
          .filter(end.key()::equals)
          .forEach(key ->
              effects.add(
                  Tla.record(
                      "type",
                      Tla.of("EndAction"),
                      "key",
                      key(key),
                      "expected",
                      Tla.of(end.ending() == LedgerEntryOutcome.SUCCEEDED))));
    }
    return effects;
  }

  private static Tla pass(TransitionKey key) {
    return Tla.record("type", Tla.of("Pass"), "key", key(key));
  }

  private static Tla orders(ControllerState state) {
    return Tla.set(
        state.orders().outstanding().values().stream()
            .map(order -> Tla.record("key", key(order.key()), "epoch", NAMES.epoch(order.epoch())))
            .toList());
  }

  private static boolean isSettled(ControllerState state) {
    return state.planner().isSettled();
  }

  private static Tla key(TransitionKey key) {
    return Tla.of(key.toString());
  }

  private static Tla.Function record(Object... fields) {
    return (Tla.Function) Tla.record(fields);
  }
}

package io.systole.scheduler.underway;

import static com.google.common.collect.MoreCollectors.onlyElement;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.systole.cib.graph.GraphDocument.Synapse;
import io.systole.cib.graph.LedgerXmlNames;
import io.systole.cib.graph.TransitionKey;
import io.systole.cib.history.LedgerEntry;
import io.systole.cib.history.LedgerSection;
import io.systole.cib.history.ResourceHistoryElements;
import io.systole.kernel.Task;
import io.systole.scheduler.LivePlan;
import io.systole.scheduler.state.ClusterState;
import io.systole.scheduler.state.Origin;
import io.systole.xml.Element;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;

/** A DC that runs live plans one step at a time, with agents that always succeed. */
final class PlayedCluster {
  static final long NOW = 1_790_000_000L;

  private final Recorder status;
  private final Map<TransitionKey, LedgerEntry> ledger = new TreeMap<>();
  private final Map<TransitionKey, Ordered> running = new LinkedHashMap<>();
  private final List<Event> log = new ArrayList<>();
  private final List<LedgerEntry.Call> calls = new ArrayList<>();
  private final Map<Integer, Synapse> waiting = new LinkedHashMap<>();
  private final Map<TransitionKey, Synapse> awaited = new TreeMap<>();
  private final Set<Integer> done = new TreeSet<>();
  private List<Synapse> graph = List.of();
  private List<Synapse> second = List.of();
  private long now = NOW;
  private boolean closing;
  private int transition;

  /** An agent begins or ends a call with an effect. */
  record Event(Ordered order, boolean ends) {}

  PlayedCluster(Element cib) {
    this(new Recorder(cib, NOW));
    plan();
  }

  private PlayedCluster(Recorder status) {
    this.status = status;
  }

  /** The same cluster after the DC has planned anew. */
  PlayedCluster replanned() {
    return configured(status.cib());
  }

  /** The same cluster after the DC has planned for the configuration of this CIB. */
  PlayedCluster configured(Element cib) {
    return next(cib, now);
  }

  /** The same cluster after the DC has planned anew so much later. */
  PlayedCluster replannedAfter(Duration time) {
    return next(status.cib(), now + time.toSeconds());
  }

  /** Writes a transient attribute, after which the DC plans anew. */
  void setAttribute(String node, String name, String value) {
    status.attribute(node, name, value);
    plan();
  }

  private PlayedCluster next(Element cib, long seconds) {
    PlayedCluster next = new PlayedCluster(status.with(cib.child("configuration").orElseThrow()));
    next.ledger.putAll(ledger);
    next.running.putAll(running);
    next.log.addAll(log);
    next.calls.addAll(calls);
    next.now = seconds;
    next.transition = transition;
    next.plan();
    return next;
  }

  /** The CIB with the ledger. */
  Element cib() {
    return ResourceHistoryElements.changed(
        status.cib(), "status", old -> LedgerSection.with(old, ledger.values()));
  }

  List<Event> log() {
    return log;
  }

  /** All calls that have ended, with probes and the first runs of monitors. */
  List<LedgerEntry.Call> calls() {
    return calls;
  }

  List<Ordered> running() {
    return List.copyOf(running.values());
  }

  List<Synapse> graph() {
    return graph;
  }

  /** The plan after the first one, if nothing has interrupted that. */
  List<Synapse> afterFinishedPlan() {
    return second;
  }

  /** Whether actions wait although no step is possible. */
  boolean isStuck() {
    return steps().isEmpty() && !waiting.isEmpty();
  }

  /** The steps that may come next: first the actions that can begin, then the ends of calls. */
  List<Runnable> steps() {
    List<Runnable> steps = new ArrayList<>();
    ready().forEach(one -> steps.add(() -> begin(one)));
    endable().forEach(one -> steps.add(() -> end(one)));
    return steps;
  }

  /** The calls that may end next, in the order of their steps. */
  List<Ordered> endable() {
    return running.values().stream().filter(one -> !isBehindMonitor(one)).toList();
  }

  /** An executor runs one call of a resource at a time, so no monitor ends after its stop. */
  private boolean isBehindMonitor(Ordered order) {
    LedgerEntry.Call call = order.intent().call();
    return call.is(Task.STOP)
        && running.values().stream()
            .takeWhile(one -> !one.equals(order))
            .map(one -> one.intent().call())
            .anyMatch(one -> one.recurs() && one.sharesInstance(call));
  }

  /** Runs the probes, and then one call with an effect that waits for nothing else. */
  void runThrough(String call) {
    runReady(one -> one.intent().call().isProbe());
    runReady(one -> one.name().equals(call));
    assertEquals(call, log.getLast().order().name());
  }

  /** Takes all steps, and returns the names of all calls in the order in which they have ended. */
  List<String> finish() {
    while (!steps().isEmpty()) {
      steps().getFirst().run();
    }
    return log().stream().filter(Event::ends).map(one -> one.order().name()).toList();
  }

  private void runReady(Predicate<Ordered> wanted) {
    ready().stream()
        .filter(one -> one.action().is("rsc_op") && wanted.test(Ordered.of(one.action(), 0)))
        .forEach(this::begin);
    List.copyOf(running.values()).forEach(this::end);
  }

  /** Runs the one fencing that waits for nothing. */
  void fence() {
    begin(ready().stream().filter(one -> one.action().is("crm_event")).collect(onlyElement()));
  }

  int beginnings() {
    return ready().size();
  }

  private List<Synapse> ready() {
    return waiting.values().stream().filter(one -> done.containsAll(one.inputs())).toList();
  }

  private void plan() {
    transition++;
    graph =
        LivePlan.of(cib(), read -> ClusterState.read(read, now, Origin.LIVE)).graph().synapses();
    if (closing && transition == 2) {
      second = graph;
    }
    done.clear();
    awaited.clear();
    waiting.clear();
    graph.forEach(one -> waiting.put(one.actionId(), one));
    passPoints();
  }

  /** Actions that need no agent and no device take no time. */
  private void passPoints() {
    for (boolean more = true; more; ) {
      List<Synapse> points = ready().stream().filter(PlayedCluster::isPoint).toList();
      points.forEach(this::pass);
      more = !points.isEmpty();
      Optional<Synapse> replan =
          points.stream()
              .filter(
                  one -> one.action().has(LedgerXmlNames.REPLANS) && done.contains(one.actionId()))
              .findFirst();
      if (replan.isPresent()) {
        closing =
            transition == 1
                && replan.get().action().attribute("operation_key", "").equals("duties_done_0");
        plan();
        return;
      }
    }
  }

  private static boolean isPoint(Synapse synapse) {
    return synapse.action().is("pseudo_event")
        || synapse.action().attribute("operation", "").equals(LedgerXmlNames.AWAIT);
  }

  private void pass(Synapse point) {
    Element action = point.action();
    waiting.remove(point.actionId());
    TransitionKey key =
        TransitionKey.parse(action.attribute(LedgerXmlNames.INTENT, "")).orElse(null);
    if (key != null && running.containsKey(key)) {
      awaited.put(key, point);
      return;
    }
    release(action.children(LedgerXmlNames.ENTRY));
    status.event(action);
    done.add(point.actionId());
  }

  private void release(Collection<Element> entries) {
    for (Element entry : entries) {
      ledger
          .values()
          .removeIf(one ->
              !one.isOpen()
                  && (one.key().toString().equals(entry.attribute(LedgerXmlNames.INTENT, ""))
                      || (one.key().transition() == transition
                          && Integer.toString(one.key().action())
                              .equals(entry.attribute(LedgerXmlNames.ACTION, "")))));
    }
  }

  private void begin(Synapse synapse) {
    waiting.remove(synapse.actionId());
    if (synapse.action().is("rsc_op")) {
      Ordered order = Ordered.of(synapse.action(), transition);
      running.put(order.intent().key(), order);
      ledger.put(order.intent().key(), order.intent());
      awaited.put(order.intent().key(), synapse);
      note(order, false);
    } else {
      Element before = status.cib();
      status.event(synapse.action());
      boolean erases =
          synapse.action().attribute("operation", "").matches("clear_failcount|lrm_delete");
      boolean leaves = synapse.action().attribute("operation", "").equals("do_shutdown");
      if (leaves || (erases && !before.equals(status.cib()))) {
        plan();
      } else {
        confirm(synapse);
      }
    }
  }

  private void end(Ordered order) {
    TransitionKey key = order.intent().key();
    running.remove(key);
    ledger.computeIfPresent(
        key, (_, entry) -> entry.kept() ? entry.at(LedgerEntry.Stage.DONE) : null);
    status.operation(order);
    note(order, true);
    calls.add(order.intent().call());
    Synapse synapse = awaited.remove(key);
    LedgerEntry.Call call = order.intent().call();
    if (synapse == null
        || call.is(Task.DELETE)
        || (call.agent().isConnection() && call.is(Task.START))) {
      plan();
    } else {
      confirm(synapse);
    }
  }

  private void confirm(Synapse synapse) {
    done.add(synapse.actionId());
    if (synapse.action().has(LedgerXmlNames.REPLANS)) {
      plan();
    } else {
      passPoints();
    }
  }

  private void note(Ordered order, boolean ends) {
    if (order.intent().call().hasEffect()) {
      log.add(new Event(order, ends));
    }
  }
}

package io.systole.scheduler.underway;

import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Maps;
import io.systole.cib.FailCountKey;
import io.systole.cib.graph.LedgerXmlNames;
import io.systole.cib.history.Duty;
import io.systole.cib.history.DutySection;
import io.systole.cib.history.LedgerEntry;
import io.systole.cib.history.OperationRecord;
import io.systole.cib.history.ResourceHistoryElements;
import io.systole.kernel.NodeName;
import io.systole.kernel.Task;
import io.systole.xml.Element;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;

/** Writes into a status what the executors and controllers record when an action succeeds. */
final class Recorder {
  private static final ImmutableSet<String> ENDING_MONITORS =
      ImmutableSet.of("stop", "promote", "demote");

  private Element cib;
  private int calls = 1_000_000;
  private long seconds;

  Recorder(Element cib, long nowSeconds) {
    this.cib = cib;
    this.seconds = nowSeconds;
  }

  /** A copy with this configuration. */
  Recorder with(Element configuration) {
    Recorder copy =
        new Recorder(
            ResourceHistoryElements.changed(cib, "configuration", _ -> configuration), seconds);
    copy.calls = calls;
    return copy;
  }

  Element cib() {
    return cib;
  }

  /** The result of an {@code <rsc_op>}. */
  void operation(Ordered order) {
    LedgerEntry.Call call = order.intent().call();
    switch (call.operation()) {
      case "notify" -> {}
      case "delete" -> forget(call.node().value(), call.resource());
      case "cancel" -> history(order, old -> cancelled(old, order));
      default -> history(order, old -> recorded(old, order));
    }
    if (call.agent().isConnection()) {
      connection(call);
    }
  }

  private static Element cancelled(Element history, Ordered order) {
    Element.Builder left =
        history
            .withoutChildren(one -> recursLike(one, order.meta("operation"), order.intent().call()))
            .toBuilder();
    OperationRecord.in(history).stream()
        .filter(one ->
            isFailure(one.element())
                && one.intervalMillis() == order.intent().call().intervalMillis())
        .forEach(one -> left.attribute(OperationRecord.CANCELLED_CALL, one.callId()));
    return left.build();
  }

  private void connection(LedgerEntry.Call call) {
    if (call.is(Task.START) || call.is(Task.MIGRATE_FROM)) {
      state(
          call.resource(),
          state ->
              state
                  .with("remote_node", "true")
                  .with("in_ccm", "true")
                  .with("node_fenced", "0")
                  .with("connection_host", call.node().value()));
    } else if (call.is(Task.STOP)) {
      state(
          call.resource(),
          state ->
              NodeName.same(
                      state.attribute("connection_host", call.node().value()), call.node().value())
                  ? state.with("remote_node", "true").with("in_ccm", "false")
                  : state);
    }
  }

  /** The end of a {@code <crm_event>} or {@code <pseudo_event>}. */
  void event(Element action) {
    String node = action.attribute("on_node", "");
    String resource = action.child("primitive").map(Element::id).orElse("");
    switch (action.attribute("operation", "")) {
      case "stonith" -> {
        if (Ordered.meta(action, "stonith_action").equals("on")) {
          unfence(node, action);
        } else {
          state(node, state -> down(state.withoutChildren(part -> part.is("lrm"))));
        }
      }
      case "do_shutdown" -> state(node, Recorder::down);
      case LedgerXmlNames.OWE -> duties(_ -> DutySection.among(action));
      case LedgerXmlNames.DISCHARGE ->
          duties(
              old -> old.stream().filter(one -> !DutySection.among(action).contains(one)).toList());
      case "lrm_delete" -> forget(node, resource);
      case "clear_failcount" -> clearFailures(node, resource);
      default -> {}
    }
  }

  private void duties(UnaryOperator<List<Duty>> change) {
    cib =
        ResourceHistoryElements.changed(
            cib,
            "status",
            status -> DutySection.with(status, change.apply(DutySection.read(status))));
  }

  private static Element down(Element state) {
    Element left =
        state.withoutChildren(part -> part.is("transient_attributes")).with("in_ccm", "false");
    return state.has("remote_node")
        ? left.with("node_fenced", "1")
        : left.with("crmd", "offline").with("join", "down").with("expected", "down");
  }

  private void unfence(String node, Element action) {
    attribute(node, "#node-unfenced", Long.toString(seconds));
    for (String kind : List.of("all", "secure")) {
      attribute(node, "#digests-" + kind, Ordered.meta(action, "digests_" + kind));
    }
  }

  void attribute(String node, String name, String value) {
    Element pair = Element.of("nvpair", "id", node + name, "name", name, "value", value);
    attributes(
        node, set -> set.withoutChildren(old -> old.attribute("name", "").equals(name)).plus(pair));
  }

  private void attributes(String node, UnaryOperator<Element> change) {
    state(
        node,
        state ->
            ResourceHistoryElements.changed(
                state,
                "transient_attributes",
                all -> ResourceHistoryElements.changed(all, "instance_attributes", change)));
  }

  private void clearFailures(String node, String resource) {
    attributes(
        node,
        set ->
            set.withoutChildren(
                pair -> FailCountKey.isAbout(pair.attribute("name", ""), resource)));
    histories(
        node,
        all ->
            all.withChildren(
                all.children().stream()
                    .map(one ->
                        one.id().equals(resource) ? one.withoutChildren(Recorder::isFailure) : one)
                    .toList()));
  }

  private void forget(String node, String resource) {
    clearFailures(node, resource);
    histories(node, all -> all.withoutChildren(one -> one.id().equals(resource)));
  }

  private Element recorded(Element history, Ordered order) {
    LedgerEntry.Call call = order.intent().call();
    Optional<OperationRecord> last =
        OperationRecord.in(history).stream()
            .filter(one -> one.intervalMillis() == 0 && !isFailure(one.element()))
            .max(Comparator.comparingInt(OperationRecord::callId));
    if (call.recurs()) {
      return history
          .withoutChildren(one -> recursLike(one, call.operation(), call))
          .plus(entry(order, call.operation(), call.operation() + "_" + call.intervalMillis()));
    }
    boolean reloads = call.operation().startsWith("reload");
    boolean promoted =
        last.filter(one -> one.operation().equals("promote") || one.rc() == 8).isPresent();
    String operation = !reloads ? call.operation() : promoted ? "promote" : "start";
    Element entry = entry(order, operation, "last_0");
    if (last.isPresent()) {
      entry = continued(entry, last.get(), order);
    }
    boolean endsMonitors =
        ENDING_MONITORS.contains(call.operation())
            || (call.is(Task.MIGRATE_TO) && !call.agent().isConnection());
    Element kept =
        history.withoutChildren(one ->
            !isFailure(one) && (endsMonitors || new OperationRecord(one).intervalMillis() == 0));
    Element agent = ResourceHistoryElements.empty(call);
    return (call.is(Task.START)
            ? kept.without("provider").toBuilder().attributes(agent.attributes()).build()
            : kept)
        .plus(entry);
  }

  /** An executor remembers the parameters of the start, and the call that a result replaces. */
  private static Element continued(Element entry, OperationRecord last, Ordered order) {
    Element.Builder next = entry.toBuilder();
    String task = order.intent().call().operation();
    if (task.equals("demote")
        ? last.operation().equals("promote")
        : task.equals("migrate_to") && last.operation().equals("start")) {
      next.attribute(OperationRecord.replacedCallAttribute(task), last.callId());
    }
    Optional<String> restarting = last.element().attribute("op-force-restart");
    if (restarting.isPresent()) {
      Set<String> names = ImmutableSet.copyOf(Splitter.on(' ').split(restarting.get()));
      Map<String, String> deciding = Maps.filterKeys(order.parameters(), names::contains);
      next.attribute("op-force-restart", restarting)
          .attribute("op-restart-digest", Ordered.digest(deciding, false));
    }
    if (task.equals("stop") || !order.meta(LedgerXmlNames.AS_STARTED).isEmpty()) {
      for (String name : List.of("op-digest", "op-restart-digest")) {
        next.attribute(name, last.element().attribute(name));
      }
    }
    return next.build();
  }

  private Element entry(Ordered order, String operation, String suffix) {
    LedgerEntry intent = order.intent();
    LedgerEntry.Call call = intent.call();
    int rc = intent.key().targetRc();
    return Element.builder(OperationRecord.TAG)
        .attribute("id", call.resource() + "_" + suffix)
        .attribute("operation_key", call.resource() + "_" + operation + "_" + call.intervalMillis())
        .attribute("operation", operation)
        .attribute("crm_feature_set", "3.20.5")
        .attribute("transition-key", intent.key().toString())
        .attribute("transition-magic", "0:" + rc + ";" + intent.key())
        .attribute("on_node", call.node().value())
        .attribute("call-id", ++calls)
        .attributes(OperationRecord.result(rc, OperationRecord.DONE))
        .attribute("interval", call.intervalMillis())
        .attribute("last-rc-change", ++seconds)
        .attributes(Maps.filterKeys(intent.details().meta(), LedgerEntry.ENDS::contains))
        .attribute("op-digest", Ordered.digest(order.parameters(), call.recurs()))
        .build();
  }

  private static boolean isFailure(Element entry) {
    return entry.id().endsWith("_last_failure_0");
  }

  private static boolean recursLike(Element entry, String operation, LedgerEntry.Call call) {
    OperationRecord record = new OperationRecord(entry);
    return !isFailure(entry)
        && record.operation().equals(operation)
        && record.intervalMillis() == call.intervalMillis();
  }

  private void history(Ordered order, UnaryOperator<Element> change) {
    LedgerEntry.Call call = order.intent().call();
    String lock = order.intent().meta(LedgerEntry.LOCK);
    UnaryOperator<Element> locked =
        old ->
            change.apply(
                !call.changesRole()
                    ? old
                    : lock.isEmpty()
                        ? old.without(LedgerEntry.LOCK)
                        : old.with(LedgerEntry.LOCK, lock));
    histories(
        call.node().value(),
        all -> {
          int place = all.indexOf("lrm_resource", call.resource());
          return place < 0
              ? all.plus(locked.apply(ResourceHistoryElements.empty(call)))
              : all.withChild(place, locked.apply(all.children().get(place)));
        });
  }

  private void histories(String node, UnaryOperator<Element> change) {
    state(
        node,
        state ->
            ResourceHistoryElements.changed(
                state,
                "lrm",
                lrm -> ResourceHistoryElements.changed(lrm, "lrm_resources", change)));
  }

  private void state(String node, UnaryOperator<Element> change) {
    cib =
        ResourceHistoryElements.changed(
            cib,
            "status",
            status -> {
              List<Element> parts = new ArrayList<>(status.children());
              if (parts.stream().noneMatch(one -> isStateOf(node, one))) {
                parts.add(unseen(node));
              }
              parts.replaceAll(one -> isStateOf(node, one) ? change.apply(one) : one);
              return status.withChildren(parts);
            });
  }

  private Element unseen(String node) {
    return cib.at("configuration", "nodes").stream()
        .flatMap(nodes -> nodes.children().stream())
        .filter(one ->
            NodeName.same(one.attribute("uname", ""), node)
                && !one.attribute("type", "").equals("remote"))
        .map(one -> Element.of("node_state", "id", one.id(), "uname", node))
        .findFirst()
        .orElse(Element.of("node_state", "id", node, "uname", node, "remote_node", "true"));
  }

  private static boolean isStateOf(String node, Element part) {
    return part.is("node_state") && NodeName.same(part.attribute("uname", ""), node);
  }
}

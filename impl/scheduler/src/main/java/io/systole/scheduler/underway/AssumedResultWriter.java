package io.systole.scheduler.underway;

import com.google.common.collect.Table;
import com.google.common.collect.Tables;
import io.systole.cib.graph.TransitionKey;
import io.systole.cib.history.Claim;
import io.systole.cib.history.LedgerEntry;
import io.systole.cib.history.ObservedRole;
import io.systole.cib.history.OperationRecord;
import io.systole.cib.history.ResourceHistoryElements;
import io.systole.kernel.NodeName;
import io.systole.kernel.OcfResult;
import io.systole.kernel.Task;
import io.systole.scheduler.state.ClusterState;
import io.systole.scheduler.state.HistoryEntry;
import io.systole.scheduler.state.Node;
import io.systole.scheduler.state.Resource;
import io.systole.scheduler.state.Role;
import io.systole.xml.Element;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/** Builds a copy of the CIB whose histories show the running operations as successful. */
public final class AssumedResultWriter {
  private final LedgerEntriesForPlanning underWay;
  private final Parameters parameters;

  private final Table<String, String, Change> changes =
      Tables.newCustomTable(new LinkedHashMap<>(), LinkedHashMap::new);

  /** The nodes that may run a resource, and so must not appear as fenced in the resulting CIB. */
  private final Set<String> unfenced = new LinkedHashSet<>();

  /** The remote nodes with an outdated history, which the start of their connection erases. */
  private final Set<String> erased = new LinkedHashSet<>();

  private record Change(LedgerEntry.Call call, Function<Element, Element> ofHistory) {}

  /** The parameters that the plan assumes for a start or promotion that is still running. */
  public enum Parameters {
    AS_CONFIGURED,
    AS_ORDERED
  }

  private AssumedResultWriter(LedgerEntriesForPlanning underWay, Parameters parameters) {
    this.parameters = parameters;
    this.underWay = underWay;
  }

  /** The CIB as if all running operations had succeeded; empty if that changes nothing. */
  public static Optional<Element> of(OpenClaims claims, Parameters parameters) {
    LedgerEntriesForPlanning underWay = claims.underWay();
    AssumedResultWriter projection = new AssumedResultWriter(underWay, parameters);
    underWay.single().forEach(projection::add);
    underWay.migrations().forEach(projection::add);
    underWay.possiblyActive().forEach(projection::add);
    claims.probed().forEach(projection::forget);
    claims.possiblyActive().forEach(projection::assumeActive);
    return projection.changes.isEmpty() ? Optional.empty() : Optional.of(projection.cib());
  }

  /** A planned start, stop, promotion or demotion of a resource on a node. */
  public record Step(Resource resource, Task task, Node node) {}

  /** The CIB of a cluster after these steps. */
  public static Element after(ClusterState cluster, List<Step> steps) {
    AssumedResultWriter projection =
        new AssumedResultWriter(LedgerEntriesForPlanning.in(cluster), Parameters.AS_CONFIGURED);
    for (Step step : steps) {
      NodeName node = new NodeName(step.node.name());
      projection.change(
          call(step.resource.nameOnNodes(), step.resource, node),
          node,
          history -> projection.after(history, step.task, node));
    }
    return projection.cib();
  }

  private void add(LedgerEntry intent) {
    LedgerEntry.Call call = intent.call();
    if (!call.hasEffect()) {
      return;
    }
    if (call.is(Task.NOTIFY) || !underWay.isForeseen(intent)) {
      change(call, call.node(), history -> history);
      return;
    }
    Node remote = call.agent().isConnection() ? underWay.present().node(call.resource()) : null;
    if (remote != null && call.is(Task.START) && !remote.historyRead()) {
      erased.add(remote.name());
    }
    Task task = call.changesRole() ? call.task() : isPromoted(call) ? Task.PROMOTE : Task.START;
    String lock = call.is(Task.STOP) ? intent.meta(LedgerEntry.LOCK) : "";
    change(
        call,
        call.node(),
        history -> {
          Element own = call.is(Task.START) ? withAgent(history, call) : history;
          return after(
              lock.isEmpty() ? own.without(LedgerEntry.LOCK) : own.with(LedgerEntry.LOCK, lock),
              task,
              call.node());
        });
    stamp(call, call.node(), HistoryEntry.AWAITED, intent.key().toString());
    String digest = intent.details().digest();
    if (parameters == Parameters.AS_ORDERED
        && !digest.isEmpty()
        && (call.is(Task.START) || call.is(Task.PROMOTE))) {
      stamp(call, call.node(), "op-digest", digest);
    }
  }

  private void stamp(LedgerEntry.Call call, NodeName node, String name, String value) {
    change(
        call,
        node,
        history ->
            history.withChild(
                history.children().size() - 1, history.children().getLast().with(name, value)));
  }

  /** Puts the agent that a start is using into the history. The configuration may name another. */
  private static Element withAgent(Element history, LedgerEntry.Call start) {
    return history.without("provider").toBuilder()
        .attributes(ResourceHistoryElements.empty(start).attributes())
        .build();
  }

  private void add(Migration migration) {
    LedgerEntry.Call call = migration.entries().getFirst().call();
    if (!underWay.isDown(migration.source())) {
      change(call, migration.source(), history -> after(history, Task.STOP, migration.source()));
    }
    if (migration.entry(Task.MIGRATE_FROM).filter(from -> !from.isOpen()).isEmpty()) {
      change(call, migration.target(), history -> after(history, Task.START, migration.target()));
      migration
          .entry(Task.MIGRATE_FROM)
          .ifPresent(
              from -> stamp(call, migration.target(), HistoryEntry.AWAITED, from.key().toString()));
    }
  }

  private void add(PossiblyActiveResource candidate) {
    for (NodeName node : candidate.openNodes(underWay)) {
      assumeActive(candidate.call(), node, candidate.mayBePromoted(underWay));
    }
  }

  private void forget(OpenClaims.Open open) {
    change(
        call(open),
        open.claim().node(),
        history -> history.withChildren(List.of()).with(ObservedRole.CLAIM, "started"));
  }

  private void assumeActive(OpenClaims.Open open) {
    assumeActive(call(open), open.claim().node(), open.claim().role() == Claim.Role.PROMOTED);
    unfenced.add(open.node().name());
  }

  private void assumeActive(LedgerEntry.Call call, NodeName node, boolean promoted) {
    change(
        call,
        node,
        history ->
            history
                .withoutChildren(entry -> isMigrated(new OperationRecord(entry)))
                .plus(
                    entry(history, promoted ? Task.PROMOTE : Task.START, node)
                        .with(HistoryEntry.PROJECTED, HistoryEntry.POSSIBLY_ACTIVE)));
  }

  private static LedgerEntry.Call call(OpenClaims.Open open) {
    return call(open.claim().resource(), open.resource(), open.claim().node());
  }

  private static LedgerEntry.Call call(String name, Resource resource, NodeName node) {
    return new LedgerEntry.Call(
        name, ResourceHistoryElements.agentOf(resource.xml()), Task.START.word(), 0, node, node);
  }

  private static boolean isMigrated(OperationRecord entry) {
    return entry.task().migrates() && entry.isAsExpected();
  }

  private boolean isPromoted(LedgerEntry.Call call) {
    LedgerNameResolver subjects = underWay.subjects();
    return subjects
        .on(call.resource(), subjects.node(call.node()))
        .filter(one -> one.status().role() == Role.PROMOTED)
        .isPresent();
  }

  /**
   * The history as it will be after {@code task} has succeeded. The last failure stays. Recurring
   * monitors are removed, because a change of role ends them. After a demotion, the earlier
   * one-time operations stay too. They prove that the resource has already recovered from its last
   * failure.
   */
  private Element after(Element history, Task task, NodeName node) {
    return history
        .withoutChildren(entry ->
            !entry.id().endsWith("_last_failure_0")
                && (task != Task.DEMOTE || new OperationRecord(entry).intervalMillis() > 0))
        .plus(entry(history, task, node));
  }

  private Element entry(Element history, Task task, NodeName node) {
    int call =
        OperationRecord.in(history).stream().mapToInt(OperationRecord::callId).reduce(0, Math::max);
    return Element.builder(OperationRecord.TAG)
        .attribute("id", history.id() + "_projected_" + (call + 1))
        .attribute("operation_key", history.id() + "_" + task + "_0")
        .attribute("operation", task.word())
        .attribute(
            "transition-key", new TransitionKey(0, -1, OcfResult.OK, "projection").toString())
        .attribute("on_node", node.value())
        .attribute("call-id", call + 1)
        .attributes(OperationRecord.result(OcfResult.OK, OperationRecord.DONE))
        .attribute("interval", 0)
        // A date far in the future makes the entry the newest, whatever the nodes' clocks show.
        .attribute("last-rc-change", Long.MAX_VALUE / 2)
        .attribute(HistoryEntry.PROJECTED, "success")
        .build();
  }

  /** Queues an edit of a history. Drops pending operations first, as the ledger tracks them. */
  private void change(LedgerEntry.Call call, NodeName node, UnaryOperator<Element> change) {
    String name = underWay.subjects().node(node).name();
    Change earlier = changes.get(name, call.resource());
    Function<Element, Element> first =
        earlier == null
            ? history -> history.withoutChildren(entry -> new OperationRecord(entry).isPending())
            : earlier.ofHistory;
    changes.put(name, call.resource(), new Change(call, first.andThen(change)));
  }

  private Element cib() {
    return ResourceHistoryElements.changed(
        underWay.present().cib(),
        "status",
        status -> status.withChildren(status.children().stream().map(this::state).toList()));
  }

  private Element state(Element given) {
    Node node = underWay.present().node(given.attribute("uname", ""));
    if (node == null) {
      return given;
    }
    Element state =
        erased.contains(node.name()) ? given.withoutChildren(part -> part.is("lrm")) : given;
    if (!changes.containsRow(node.name())) {
      return state;
    }
    return ResourceHistoryElements.changed(
        unfenced.contains(node.name()) ? state.without("node_fenced") : state,
        "lrm",
        lrm -> ResourceHistoryElements.changed(lrm, "lrm_resources", all -> histories(all, node)));
  }

  private Element histories(Element all, Node node) {
    List<Element> histories = new ArrayList<>(all.children());
    changes
        .row(node.name())
        .forEach((resource, change) -> {
          int place = all.indexOf("lrm_resource", resource);
          if (place < 0) {
            histories.add(change.ofHistory.apply(ResourceHistoryElements.empty(change.call)));
          } else {
            histories.set(place, change.ofHistory.apply(histories.get(place)));
          }
        });
    return all.withChildren(histories);
  }
}

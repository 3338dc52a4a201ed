package io.systole.protocol.status;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Lists;
import com.google.common.collect.Maps;
import io.systole.cib.Cib;
import io.systole.cib.NodeState;
import io.systole.cib.edit.CibEdit;
import io.systole.cib.history.OperationRecord;
import io.systole.cib.resources.RemoteConnections;
import io.systole.kernel.NodeName;
import io.systole.protocol.executor.OperationOrder;
import io.systole.xml.Element;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Writes a remote node's {@code <node_state>}, on the node that holds the connection. */
final class RemoteNodeWriter {
  /** The cluster node that has connected last. */
  static final String HOST = NodeState.HOST;

  /** The transition key of the start that has dropped the history. */
  static final String STARTED_BY = "connection_key";

  static final String HISTORY = "remote-node";

  private RemoteNodeWriter() {}

  /** An order with what the executor needs to continue the numbers of a remote node's calls. */
  static Element numbered(Cib cib, Element operation) {
    Optional<NodeName> node =
        RemoteConnections.target(operation)
            .or(() -> operation.child("primitive").flatMap(RemoteNodeWriter::nodeOf));
    if (node.isEmpty()) {
      return operation;
    }
    int last =
        SeenResult.of(node.get(), cib.nodeState(node.get())).stream()
            .mapToInt(result -> result.record().callId())
            .reduce(0, Math::max);
    return OperationOrder.withParameter(
        operation, OperationOrder.LAST_REMOTE_CALL, Integer.toString(last));
  }

  /**
   * The edits that go with a result, if it is that of a connection. The result of a new connection
   * has the remote node's claims, in a {@link #HISTORY}.
   */
  static ImmutableList<CibEdit> after(StatusStep step, Element result) {
    Optional<NodeName> node = nodeOf(result).filter(one -> !NodeIds.isMember(step.view(), one));
    Optional<Element> done =
        last(result).filter(entry -> entry.attribute("rc-code", "").equals("0"));
    if (node.isEmpty() || done.isEmpty()) {
      return ImmutableList.of();
    }
    Element state = state(step, node.get());
    Element up =
        state.with("in_ccm", "true").with("node_fenced", "0").with(HOST, step.self().value());
    return switch (done.get().attribute("operation", "")) {
      // Anything may have happened there, so all is probed again.
      case "start" ->
          ImmutableList.<CibEdit>builder()
              .add(modify(up.with(STARTED_BY, done.get().attribute("transition-key", ""))))
              .add(HistoryEdits.dropAll(state.id()))
              .addAll(unprobed(step, node.get()))
              .addAll(claims(step, node.get(), result))
              .build();
      case "migrate_from" ->
          ImmutableList.<CibEdit>builder()
              .add(modify(up))
              .addAll(ceased(step, node.get()))
              .addAll(claims(step, node.get(), result))
              .build();
      case "stop" -> disconnected(step, node.get());
      default -> ImmutableList.of();
    };
  }

  /**
   * The edits that bring the CIB up to date with an executor's whole history. That of a remote node
   * is merged: what was done before a hand-over is only in the CIB.
   */
  static ImmutableList<CibEdit> reconciled(StatusStep step, Element told) {
    ImmutableMap<String, Element> known = SeenResult.resources(step.cib().nodeState(step.self()));
    ImmutableMap<String, Element> remote = Maps.uniqueIndex(told.children(HISTORY), Element::id);
    ImmutableList.Builder<CibEdit> edits = ImmutableList.builder();
    for (Element connection : told.children("lrm_resource")) {
      nodeOf(connection)
          // The executor may remember a connection to a node that has become a member since.
          .filter(node -> !NodeIds.isMember(step.view(), node))
          .ifPresent(node -> {
            Optional<Element> history = Optional.ofNullable(remote.get(connection.id()));
            boolean lost =
                history.filter(one -> one.attribute("connected", "").equals("false")).isPresent();
            boolean unseen =
                !lost
                    && !magic(Optional.of(connection))
                        .equals(magic(Optional.ofNullable(known.get(connection.id()))));
            if (unseen) {
              edits.addAll(after(step, connection));
            }
            if (history.isPresent()
                && (unseen || (isHost(step, node) && !RemoteFencing.isFenced(step.cib(), node)))) {
              merge(step, node, history.get(), edits);
            }
          });
    }
    return edits.build();
  }

  private static void merge(
      StatusStep step, NodeName node, Element history, ImmutableList.Builder<CibEdit> edits) {
    Element state = state(step, node).with(HOST, step.self().value());
    CleanedFailures.historyTold(step, node, history);
    edits.add(modify(state)).addAll(ceased(step, node));
    edits.addAll(
        added(step, node, CleanedFailures.without(history, step.cib().nodeState(node)).children()));
  }

  private static List<CibEdit> claims(StatusStep step, NodeName node, Element result) {
    Element told = result.child(HISTORY).orElse(Element.of(HISTORY));
    List<CibEdit> edits = new ArrayList<>(added(step, node, told.children()));
    if (told.has(NodeState.FORGOTTEN)) {
      edits.add(HistoryEdits.markForgotten(step.idOf(node), node));
    }
    return edits;
  }

  private static List<CibEdit> added(StatusStep step, NodeName node, List<Element> resources) {
    return Lists.transform(resources, one -> HistoryEdits.add(step.idOf(node), node, one));
  }

  /** A node that counts as fenced has run an agent: its next loss needs a fencing again. */
  static Optional<CibEdit> alive(StatusStep step, NodeName node, Element result) {
    return last(result)
        .filter(entry ->
            new OperationRecord(entry).isDone() && RemoteFencing.isFenced(step.cib(), node))
        .map(_ -> modify(state(step, node).with("in_ccm", "true").with("node_fenced", "0")));
  }

  /** Restores the last result of each active resource that no probe would find again. */
  private static List<CibEdit> unprobed(StatusStep step, NodeName node) {
    return StoppedResources.activeWithoutProbe(step.cib(), node).stream()
        .map(history ->
            HistoryEdits.add(
                step.idOf(node), node, history.withChildren(last(history).stream().toList())))
        .toList();
  }

  /** Monitors and pending entries end with their executor. The scheduler orders what is missing. */
  private static List<CibEdit> ceased(StatusStep step, NodeName node) {
    return SeenResult.of(node, step.cib().nodeState(node)).stream()
        .map(SeenResult::operation)
        .filter(entry -> SeenResult.recurs(entry) || new OperationRecord(entry).isPending())
        .map(HistoryEdits::remove)
        .toList();
  }

  /** The stop after a hand-over changes nothing, also if no other host has connected. */
  private static ImmutableList<CibEdit> disconnected(StatusStep step, NodeName node) {
    if (!isHost(step, node) || hasHandedOver(step, node)) {
      return ImmutableList.of();
    }
    step.emit(new StatusEffect.PurgeAttributes(node));
    return ImmutableList.of(modify(state(step, node).with("in_ccm", "false")));
  }

  private static boolean hasHandedOver(StatusStep step, NodeName node) {
    return Optional.ofNullable(
            SeenResult.resources(step.cib().nodeState(step.self())).get(node.value()))
        .flatMap(RemoteNodeWriter::last)
        .map(OperationRecord::new)
        .filter(last -> last.operation().equals("migrate_to") && last.rc() == 0)
        .isPresent();
  }

  private static boolean isHost(StatusStep step, NodeName node) {
    return step.cib()
        .nodeState(node)
        .flatMap(state -> state.attribute(HOST))
        .filter(step.self().value()::equals)
        .isPresent();
  }

  /** The node that a resource connects to, if it is a connection. */
  static Optional<NodeName> nodeOf(Element resource) {
    return Optional.of(resource)
        .filter(RemoteConnections::isConnection)
        .map(Element::id)
        .filter(NodeName::isValid)
        .map(NodeName::new);
  }

  /** The entry of what was last done once with a resource. */
  static Optional<Element> last(Element resource) {
    return resource.children().stream()
        .filter(entry -> entry.id().equals(resource.id() + "_last_0"))
        .findFirst();
  }

  private static Optional<String> magic(Optional<Element> resource) {
    return resource
        .flatMap(RemoteNodeWriter::last)
        .flatMap(entry -> entry.attribute("transition-magic"));
  }

  static Element state(StatusStep step, NodeName node) {
    return Element.of(
        "node_state", "id", step.idOf(node), "uname", node.value(), "remote_node", "true");
  }

  static CibEdit modify(Element state) {
    return new CibEdit.Modify("status", state, true);
  }
}

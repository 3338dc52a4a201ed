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
import io.systole.kernel.Task;
import io.systole.protocol.executor.OperationOrder;
import io.systole.xml.Element;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** Writes a remote node's {@code <node_state>}, on the node that holds the connection. */
record RemoteNodeWriter(Cib cib, NodeIds ids) {
  /** The attribute that names the cluster node that last connected to this remote node. */
  static final String HOST = NodeState.HOST;

  /** The attribute with the transition key of the last start of the node's connection. */
  static final String STARTED_BY = "connection_key";

  static final String HISTORY = "remote-node";

  /**
   * Adds the greatest call id of a remote node's history to an order for that node. A new host
   * continues counting from there, so that new results sort after the old results.
   */
  static Element numbered(Cib cib, Element operation) {
    Optional<NodeName> node =
        RemoteConnections.target(operation)
            .or(() -> operation.child("primitive").flatMap(RemoteNodeWriter::nodeOf));
    if (node.isEmpty()) {
      return operation;
    }
    int last =
        ResultInCib.of(node.get(), cib.nodeState(node.get())).stream()
            .mapToInt(result -> result.record().callId())
            .reduce(0, Math::max);
    return OperationOrder.withParameter(
        operation, OperationOrder.LAST_REMOTE_CALL, Integer.toString(last));
  }

  /**
   * Updates a remote node's state after an operation of its connection resource.
   *
   * @param result the operation's result. After connecting, it also lists the node's resources
   * @param effects receives the effect that purges a disconnected node's attributes
   */
  ImmutableList<CibEdit> after(Element result, Consumer<StatusEffect> effects) {
    Optional<NodeName> node = nodeOf(result).filter(one -> !ids.isMember(one));
    Optional<Element> done =
        last(result).filter(entry -> entry.attribute("rc-code", "").equals("0"));
    if (node.isEmpty() || done.isEmpty()) {
      return ImmutableList.of();
    }
    Element state = state(node.get());
    Element up =
        state.with("in_ccm", "true").with("node_fenced", "0").with(HOST, ids.self().value());
    Task task = new OperationRecord(done.get()).task();
    if (task == Task.START) {
      // Erase the history to force new probes. Resources can change while a node is unconnected.
      return ImmutableList.<CibEdit>builder()
          .add(modify(up.with(STARTED_BY, done.get().attribute("transition-key", ""))))
          .add(HistoryEdits.dropAll(state.id()))
          .addAll(unprobed(node.get()))
          .addAll(claims(node.get(), result))
          .build();
    }
    if (task == Task.MIGRATE_FROM) {
      return ImmutableList.<CibEdit>builder()
          .add(modify(up))
          .addAll(ceased(node.get()))
          .addAll(claims(node.get(), result))
          .build();
    }
    return task == Task.STOP ? disconnected(node.get(), effects) : ImmutableList.of();
  }

  /**
   * Updates the remote nodes in the CIB after the local executor has reported all its results. The
   * results are merged into each remote node's history, and don't replace it. Another cluster node
   * may have been the host before, and the local executor lacks that node's results.
   *
   * @param effects receives the effects that purge attributes or make the executor forget failures
   */
  ImmutableList<CibEdit> reconciled(Element told, Consumer<StatusEffect> effects) {
    ImmutableMap<String, Element> known = ResultInCib.resources(cib.nodeState(ids.self()));
    ImmutableMap<String, Element> remote = Maps.uniqueIndex(told.children(HISTORY), Element::id);
    ImmutableList.Builder<CibEdit> edits = ImmutableList.builder();
    for (Element connection : told.children("lrm_resource")) {
      nodeOf(connection)
          // Skip a former remote node that is a cluster member now.
          .filter(node -> !ids.isMember(node))
          .ifPresent(node -> {
            Optional<Element> history = Optional.ofNullable(remote.get(connection.id()));
            boolean lost =
                history.filter(one -> one.attribute("connected", "").equals("false")).isPresent();
            boolean unseen =
                !lost
                    && !magic(Optional.of(connection))
                        .equals(magic(Optional.ofNullable(known.get(connection.id()))));
            if (unseen) {
              edits.addAll(after(connection, effects));
            }
            if (history.isPresent()
                && (unseen || (isHost(node) && !RemoteFencing.isFenced(cib, node)))) {
              CleanedFailures.missed(cib, node, history.get()).forEach(effects);
              merge(node, history.get(), edits);
            }
          });
    }
    return edits.build();
  }

  private void merge(NodeName node, Element history, ImmutableList.Builder<CibEdit> edits) {
    Element state = state(node).with(HOST, ids.self().value());

    edits.add(modify(state)).addAll(ceased(node));
    edits.addAll(added(node, CleanedFailures.without(history, cib.nodeState(node)).children()));
  }

  private List<CibEdit> claims(NodeName node, Element result) {
    Element told = result.child(HISTORY).orElse(Element.of(HISTORY));
    List<CibEdit> edits = new ArrayList<>(added(node, told.children()));
    if (told.has(NodeState.FORGOTTEN)) {
      edits.add(HistoryEdits.markForgotten(ids.of(cib, node), node));
    }
    return edits;
  }

  private List<CibEdit> added(NodeName node, List<Element> resources) {
    return Lists.transform(resources, one -> HistoryEdits.add(ids.of(cib, node), node, one));
  }

  /** Clears the mark "fenced" when an operation ends on the node, which proves that it is back. */
  Optional<CibEdit> alive(NodeName node, Element result) {
    return last(result)
        .filter(entry -> new OperationRecord(entry).isDone() && RemoteFencing.isFenced(cib, node))
        .map(_ -> modify(state(node).with("in_ccm", "true").with("node_fenced", "0")));
  }

  /** Restores the last result of each active resource that no probe would find again. */
  private List<CibEdit> unprobed(NodeName node) {
    return StoppedResourcesCheck.activeWithoutProbe(cib, node).stream()
        .map(history ->
            HistoryEdits.add(
                ids.of(cib, node), node, history.withChildren(last(history).stream().toList())))
        .toList();
  }

  /**
   * Removes the entries of a remote node's monitors and pending operations, so that the scheduler
   * plans them again. These operations ended when the connection moved or the host's executor
   * restarted.
   */
  private List<CibEdit> ceased(NodeName node) {
    return ResultInCib.of(node, cib.nodeState(node)).stream()
        .map(ResultInCib::operation)
        .filter(entry -> ResultInCib.recurs(entry) || new OperationRecord(entry).isPending())
        .map(HistoryEdits::remove)
        .toList();
  }

  /** Marks a remote node as down, if this node is its host and has not handed it over. */
  private ImmutableList<CibEdit> disconnected(NodeName node, Consumer<StatusEffect> effects) {
    if (!isHost(node) || hasHandedOver(node)) {
      return ImmutableList.of();
    }
    effects.accept(new StatusEffect.PurgeAttributes(node));
    return ImmutableList.of(modify(state(node).with("in_ccm", "false")));
  }

  private boolean hasHandedOver(NodeName node) {
    return Optional.ofNullable(ResultInCib.resources(cib.nodeState(ids.self())).get(node.value()))
        .flatMap(RemoteNodeWriter::last)
        .map(OperationRecord::new)
        .filter(last -> last.task() == Task.MIGRATE_TO && last.rc() == 0)
        .isPresent();
  }

  private boolean isHost(NodeName node) {
    return cib.nodeState(node)
        .flatMap(state -> state.attribute(HOST))
        .filter(ids.self().value()::equals)
        .isPresent();
  }

  static Optional<NodeName> nodeOf(Element resource) {
    return Optional.of(resource)
        .filter(RemoteConnections::isConnection)
        .map(Element::id)
        .filter(NodeName::isValid)
        .map(NodeName::new);
  }

  /** The entry of a resource's last non-recurring operation. */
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

  Element state(NodeName node) {
    return Element.of(
        NodeState.TAG, "id", ids.of(cib, node), "uname", node.value(), "remote_node", "true");
  }

  static CibEdit modify(Element state) {
    return new CibEdit.Modify("status", state, true);
  }
}

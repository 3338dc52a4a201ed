package io.systole.protocol.status;

import com.google.common.collect.ImmutableList;
import io.systole.cib.Cib;
import io.systole.cib.edit.CibEdit;
import io.systole.cib.graph.TransitionKey;
import io.systole.cib.history.LedgerEntry;
import io.systole.cib.history.OperationRecord;
import io.systole.cib.resources.RemoteConnections;
import io.systole.kernel.NodeName;
import io.systole.protocol.executor.HistoryInCibFormat;
import io.systole.protocol.executor.OperationOrder;
import io.systole.protocol.operations.Order;
import io.systole.protocol.operations.OrderAdmissionLimits;
import io.systole.protocol.operations.OrdersEffect;
import io.systole.xml.Element;
import io.systole.xml.XmlException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Writes the operations of this node's executor into the CIB.
 *
 * @param places how many operations this node runs at once; reported with the node's history
 */
record HistoryWriter(Cib cib, NodeIds ids, OrderAdmissionLimits.Places places) {

  List<StatusEffect> write(OrdersEffect.Write change, long nowSeconds) {
    return switch (change) {
      case OrdersEffect.WritePending(Order order) -> pending(order, nowSeconds);
      case OrdersEffect.RemovePending(TransitionKey key) ->
          results(ImmutableList.of(pendingRemoval(key)));
      case OrdersEffect.WriteResult result -> result(result);
      case OrdersEffect.WriteNotification(TransitionKey key, Element result) ->
          results(
              ImmutableList.of(
                  add(OrderReader.entryOf(cib, key).orElseThrow().call().node(), result)));
      case OrdersEffect.WriteRefusal(Order order, String reason) -> {
        NodeName node = place(Optional.of(order));
        yield results(ImmutableList.of(add(node, HistoryEdits.notDone(node, order, reason))));
      }
      case OrdersEffect.RemoveMonitor(Order order) -> results(removeMonitor(order));
      case OrdersEffect.RemoveResource(Optional<Order> order, String resource) ->
          results(HistoryEdits.drop(ids.of(cib, place(order)), place(order), resource));
      case OrdersEffect.WriteHistory whole -> replace(whole);
    };
  }

  /** Returns this node's history for the CIB, with shutdown locks and without cleaned failures. */
  static Element own(Cib cib, NodeName self, Element history) {
    Optional<Element> known = cib.nodeState(self);
    return ShutdownLockWriter.kept(CleanedFailures.without(local(history), known), known);
  }

  private static Element local(Element history) {
    return history.withoutChildren(child -> child.is(RemoteNodeWriter.HISTORY));
  }

  /**
   * Replaces this node's history. The histories of its remote nodes are only added to, not
   * replaced. Their old pending entries would therefore stay, so each is deleted explicitly.
   */
  private List<StatusEffect> replace(OrdersEffect.WriteHistory whole) {
    Element history = whole.history();
    NodeName self = ids.self();
    List<StatusEffect> effects = new ArrayList<>(CleanedFailures.missed(cib, self, local(history)));
    ImmutableList.Builder<CibEdit> edits = ImmutableList.builder();
    if (history.child(RemoteNodeWriter.HISTORY).isPresent()) {
      whole.shown().forEach(key -> edits.add(pendingRemoval(key)));
    }
    Element own = NodeActionLimits.writtenTo(own(cib, self, history), places);
    edits.addAll(HistoryEdits.replace(ids.of(cib, self), self, own));
    edits.addAll(new RemoteNodeWriter(cib, ids).reconciled(history, effects::add));
    effects.add(new StatusEffect.DropResults());
    effects.add(
        new StatusEffect.Propose(
            whole.forRound() ? EditPurpose.HISTORY : EditPurpose.RESULTS, "", edits.build()));
    return effects;
  }

  private List<StatusEffect> pending(Order order, long nowSeconds) {
    NodeName node = place(Optional.of(order));
    try {
      OperationOrder parsed = OperationOrder.parse(order.operation());
      return results(
          ImmutableList.of(add(node, HistoryInCibFormat.pending(parsed, node, 1000 * nowSeconds))));
    } catch (XmlException e) {
      // The order is malformed. The executor refuses it too, and reports why.
      return List.of();
    }
  }

  private List<StatusEffect> result(OrdersEffect.WriteResult write) {
    NodeName node = OrderReader.nodeOf(write.result(), ids.self());
    Optional<Element> known = ResultInCib.resource(cib.nodeState(node), write.result().id());
    Optional<String> lock =
        write.order().isPresent()
            ? write.order().get().operation().attribute(LedgerEntry.LOCK)
            : OrderReader.entryOf(cib, write.key())
                .map(intent -> intent.details().meta().get(LedgerEntry.LOCK));
    Element result = ShutdownLockWriter.written(local(write.result()), lock, known);
    ImmutableList.Builder<CibEdit> edits = ImmutableList.builder();
    edits.add(add(node, result));
    if (write.shown()) {
      edits.add(pendingRemoval(write.key()));
    }
    List<StatusEffect> effects = new ArrayList<>();
    RemoteNodeWriter remote = new RemoteNodeWriter(cib, ids);
    edits.addAll(remote.after(write.result(), effects::add));
    remote.alive(node, result).ifPresent(edits::add);
    boolean connection = RemoteConnections.isConnection(result);
    if (result.children("lrm_rsc_op").stream()
        .anyMatch(entry -> ResultInCib.endsRecurring(entry, connection))) {
      edits.addAll(HistoryEdits.remove(cib, node, result.id(), ResultInCib::recurs));
    }
    effects.add(new StatusEffect.ProposeResults(edits.build(), write.further()));
    return effects;
  }

  private ImmutableList<CibEdit> removeMonitor(Order order) {
    String interval = OrderReader.meta(order.operation(), "CRM_meta_interval");
    String name = OrderReader.meta(order.operation(), "CRM_meta_operation");
    NodeName node = place(Optional.of(order));
    String resource = OrderReader.resourceOf(order);
    Predicate<Element> isCancelled =
        entry ->
            entry.attribute("operation", "").equals(name)
                && entry.attribute("interval", "").equals(interval);
    ImmutableList.Builder<CibEdit> edits = ImmutableList.builder();
    ResultInCib.resource(cib.nodeState(node), resource).stream()
        .flatMap(history -> history.children().stream())
        .filter(isCancelled.and(ResultInCib::isFailureEntry))
        .forEach(failure ->
            edits.add(HistoryEdits.markCancelled(ids.of(cib, node), node, resource, failure)));
    edits.addAll(HistoryEdits.remove(cib, node, resource, isCancelled.and(ResultInCib::recurs)));
    return edits.build();
  }

  private NodeName place(Optional<Order> order) {
    return order.map(Order::operation).flatMap(RemoteConnections::target).orElse(ids.self());
  }

  private static CibEdit pendingRemoval(TransitionKey key) {
    return new CibEdit.Delete("status", OperationRecord.pendingOf(key));
  }

  private CibEdit add(NodeName node, Element resource) {
    return HistoryEdits.add(ids.of(cib, node), node, resource);
  }

  private static List<StatusEffect> results(ImmutableList<CibEdit> edits) {
    return edits.isEmpty()
        ? List.of()
        : List.of(new StatusEffect.ProposeResults(edits, Optional.empty()));
  }
}

package io.systole.protocol.status;

import com.google.common.collect.ImmutableList;
import io.systole.cib.Cib;
import io.systole.cib.edit.CibEdit;
import io.systole.cib.graph.TransitionKey;
import io.systole.cib.history.Intent;
import io.systole.cib.history.OperationRecord;
import io.systole.cib.resources.RemoteConnections;
import io.systole.kernel.NodeName;
import io.systole.protocol.executor.LrmHistory;
import io.systole.protocol.executor.OperationOrder;
import io.systole.protocol.operations.Order;
import io.systole.protocol.operations.OrdersEffect;
import io.systole.protocol.status.ProposalQueue.Purpose;
import io.systole.xml.Element;
import io.systole.xml.XmlException;
import java.util.Optional;
import java.util.function.Predicate;

/** Writes the operations of this node's executor into the CIB. */
final class HistoryWriter {

  private HistoryWriter() {}

  static void write(StatusStep step, OrdersEffect.Write change) {
    switch (change) {
      case OrdersEffect.WritePending(Order order) -> pending(step, order);
      case OrdersEffect.RemovePending(TransitionKey key) ->
          results(step, ImmutableList.of(pendingRemoval(key)));
      case OrdersEffect.WriteResult result -> result(step, result);
      case OrdersEffect.WriteNotification(TransitionKey key, Element result) ->
          add(step, OrderReader.entryOf(step.cib(), key).orElseThrow().call().node(), result);
      case OrdersEffect.WriteRefusal(Order order, String reason) -> {
        NodeName node = place(step, Optional.of(order));
        add(step, node, HistoryEdits.notDone(node, order, reason));
      }
      case OrdersEffect.RemoveMonitor(Order order) -> removeMonitor(step, order);
      case OrdersEffect.RemoveResource(Optional<Order> order, String resource) -> {
        NodeName node = place(step, order);
        results(step, HistoryEdits.drop(step.idOf(node), node, resource));
      }
      case OrdersEffect.WriteHistory whole -> replace(step, whole);
    }
  }

  /**
   * A node's executor answers before the node has the cluster's CIB. So its waiting results may
   * have an id that belongs to another node there.
   */
  static void cibChanged(StatusStep step, Cib before) {
    if (step.state().replica().synchronised() || step.scope().proposals().waiting().isEmpty()) {
      return;
    }
    String old = NodeIds.ofMember(before, step.scope().settings(), step.self());
    String id = NodeIds.ofMember(step.cib(), step.scope().settings(), step.self());
    if (!old.equals(id)) {
      step.queue(new ProposalsEvent.IdChanged(old, id));
    }
  }

  /** This node's part of its executor's history, as the CIB is to have it. */
  static Element own(StatusView view, Element history) {
    Optional<Element> known = view.cib().nodeState(view.self());
    return ShutdownLockWriter.kept(CleanedFailures.without(local(history), known), known);
  }

  private static Element local(Element history) {
    return history.withoutChildren(child -> child.is(RemoteNodeWriter.HISTORY));
  }

  /** The history of a remote node is merged, so its pending entries have to be removed. */
  private static void replace(StatusStep step, OrdersEffect.WriteHistory whole) {
    Element history = whole.history();
    CleanedFailures.historyTold(step, step.self(), local(history));
    ImmutableList.Builder<CibEdit> edits = ImmutableList.builder();
    if (history.child(RemoteNodeWriter.HISTORY).isPresent()) {
      whole.shown().forEach(key -> edits.add(pendingRemoval(key)));
    }
    Element own = NodePlaces.writtenTo(own(step.view(), history), step.scope().settings().places());
    edits.addAll(HistoryEdits.replace(step.idOf(step.self()), step.self(), own));
    edits.addAll(RemoteNodeWriter.reconciled(step, history));
    step.queue(new ProposalsEvent.ResultsOutdated());
    step.propose(whole.forRound() ? Purpose.HISTORY : Purpose.RESULTS, edits.build());
  }

  private static void pending(StatusStep step, Order order) {
    NodeName node = place(step, Optional.of(order));
    try {
      OperationOrder parsed = OperationOrder.parse(order.operation());
      add(step, node, LrmHistory.pending(parsed, node, 1000 * step.state().cibAtSeconds()));
    } catch (XmlException e) {
      // The executor refuses the same order, and reports the reason.
    }
  }

  private static void result(StatusStep step, OrdersEffect.WriteResult write) {
    NodeName node = OrderReader.nodeOf(write.result(), step.self());
    Optional<Element> known = SeenResult.resource(step.cib().nodeState(node), write.result().id());
    Optional<String> lock =
        write.order().isPresent()
            ? write.order().get().operation().attribute(Intent.LOCK)
            : OrderReader.entryOf(step.cib(), write.key())
                .map(intent -> intent.details().meta().get(Intent.LOCK));
    Element result = ShutdownLockWriter.written(local(write.result()), lock, known);
    ImmutableList.Builder<CibEdit> edits = ImmutableList.builder();
    edits.add(HistoryEdits.add(step.idOf(node), node, result));
    if (write.shown()) {
      edits.add(pendingRemoval(write.key()));
    }
    edits.addAll(RemoteNodeWriter.after(step, write.result()));
    RemoteNodeWriter.alive(step, node, result).ifPresent(edits::add);
    boolean connection = RemoteConnections.isConnection(result);
    if (result.children("lrm_rsc_op").stream()
        .anyMatch(entry -> SeenResult.endsRecurring(entry, connection))) {
      edits.addAll(HistoryEdits.remove(step.cib(), node, result.id(), SeenResult::recurs));
    }
    step.queue(
        new ProposalsEvent.ResultsWanted(
            step.scope().join().seen(), edits.build(), write.company()));
  }

  private static void removeMonitor(StatusStep step, Order order) {
    String interval = OrderReader.meta(order.operation(), "CRM_meta_interval");
    String name = OrderReader.meta(order.operation(), "CRM_meta_operation");
    NodeName node = place(step, Optional.of(order));
    String resource = OrderReader.resourceOf(order);
    Predicate<Element> isCancelled =
        entry ->
            entry.attribute("operation", "").equals(name)
                && entry.attribute("interval", "").equals(interval);
    ImmutableList.Builder<CibEdit> edits = ImmutableList.builder();
    SeenResult.resource(step.cib().nodeState(node), resource).stream()
        .flatMap(history -> history.children().stream())
        .filter(isCancelled.and(SeenResult::isFailureEntry))
        .forEach(failure ->
            edits.add(HistoryEdits.markCancelled(step.idOf(node), node, resource, failure)));
    edits.addAll(
        HistoryEdits.remove(step.cib(), node, resource, isCancelled.and(SeenResult::recurs)));
    results(step, edits.build());
  }

  /** The node whose history has the result of an order: this one, or a remote one. */
  private static NodeName place(StatusStep step, Optional<Order> order) {
    return order.map(Order::operation).flatMap(RemoteConnections::target).orElse(step.self());
  }

  private static CibEdit pendingRemoval(TransitionKey key) {
    return new CibEdit.Delete("status", OperationRecord.pendingOf(key));
  }

  private static void add(StatusStep step, NodeName node, Element resource) {
    results(step, ImmutableList.of(HistoryEdits.add(step.idOf(node), node, resource)));
  }

  private static void results(StatusStep step, ImmutableList<CibEdit> edits) {
    if (!edits.isEmpty()) {
      step.queue(
          new ProposalsEvent.ResultsWanted(step.scope().join().seen(), edits, Optional.empty()));
    }
  }
}

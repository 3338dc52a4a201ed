package io.systole.protocol.controller;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSortedSet;
import io.systole.cib.CibEdit;
import io.systole.cib.graph.TransitionKey;
import io.systole.cib.history.OperationRecord;
import io.systole.cib.resources.RemoteConnections;
import io.systole.cib.values.Values;
import io.systole.kernel.NodeName;
import io.systole.kernel.SortedCollections;
import io.systole.protocol.controller.ControllerMessage.OperationOrdered;
import io.systole.protocol.executor.LrmHistory;
import io.systole.protocol.executor.OperationOrder;
import io.systole.xml.Element;
import io.systole.xml.XmlException;
import java.time.Duration;
import java.util.List;

/**
 * Shows a member's running operations in its history, where agents and Pacemaker's tools look for
 * them ({@code record-pending}). The DC does not rely on these entries: it has the ledger.
 */
final class PendingEntries {
  /** An operation that ends sooner costs no change of the CIB. */
  static final Duration AFTER = Duration.ofMillis(200);

  private PendingEntries() {}

  /** A DC without a ledger would take the removal of the entry for a clean-up. */
  static void ordered(StepContext step, OperationOrdered order) {
    String admitted = MemberOperations.meta(order.operation(), OperationOrder.ADMITTED);
    boolean runsAtOnce =
        admitted.equals("true")
            || (!admitted.isEmpty()
                && step.state().orders().outstanding().size() <= step.constants().places().count());
    if (runsAtOnce && isShown(order)) {
      step.emit(new ControllerEffect.StartTimer(timer(order.key()), AFTER));
    }
  }

  private static boolean isShown(OperationOrdered order) {
    Element operation = order.operation();
    return Values.integer(MemberOperations.meta(operation, "CRM_meta_interval"), 0) == 0
        && !operation.attribute("operation", "").equals("delete")
        && Values.strictFlag(MemberOperations.meta(operation, "CRM_meta_record_pending"))
            .orElse(true);
  }

  static void due(StepContext step, TransitionKey key) {
    MemberOrders orders = step.state().orders();
    OperationOrdered order = orders.outstanding().get(key);
    if (order == null || orders.shown().contains(key)) {
      step.refuse(ControllerRefusal.TIMER_OVER);
      return;
    }
    NodeName node = RemoteConnections.target(order.operation()).orElse(step.self());
    try {
      Element pending =
          LrmHistory.pending(
              OperationOrder.parse(order.operation()),
              node,
              1000 * step.state().daemons().cibAtSeconds());
      step.set(
          step.state().withOrders(orders.showing(SortedCollections.with(orders.shown(), key))));
      MemberOperations.results(
          step, ImmutableList.of(HistoryEdits.add(NodeIds.of(step, node), node, pending)));
    } catch (XmlException e) {
      // The executor refuses the same order, and reports the reason.
      step.refuse(ControllerRefusal.NOTHING_TO_DO);
    }
  }

  /**
   * The executor's whole history takes the place of all pending entries. That of a remote node is
   * merged, so the returned edits remove the entries that are still on their way into the CIB.
   */
  static List<CibEdit> historyTold(StepContext step, Element told) {
    List<CibEdit> outdated =
        told.child(RemoteNodeWriter.HISTORY).isEmpty()
            ? List.of()
            : step.state().orders().shown().stream().map(PendingEntries::removal).toList();
    List<TransitionKey> pending =
        told.descendants()
            .map(OperationRecord::new)
            .filter(OperationRecord::isPending)
            .flatMap(entry -> entry.key().stream())
            .toList();
    step.set(
        step.state().withOrders(step.state().orders().showing(ImmutableSortedSet.copyOf(pending))));
    return outdated;
  }

  /** An order has ended. Returns the edit that removes its entry, if it has one. */
  static ImmutableList<CibEdit> ended(StepContext step, TransitionKey key) {
    MemberOrders orders = step.state().orders();
    if (orders.outstanding().containsKey(key)) {
      step.emit(new ControllerEffect.CancelTimer(timer(key)));
    }
    if (!orders.shown().contains(key)) {
      return ImmutableList.of();
    }
    step.set(
        step.state().withOrders(orders.showing(SortedCollections.without(orders.shown(), key))));
    return ImmutableList.of(removal(key));
  }

  private static Timer timer(TransitionKey key) {
    return new Timer(Timer.Kind.PENDING_ENTRY, key.toString());
  }

  private static CibEdit removal(TransitionKey key) {
    return new CibEdit.Delete("status", OperationRecord.pendingOf(key));
  }
}

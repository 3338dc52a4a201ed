package io.systole.protocol.operations;

import com.google.common.collect.ImmutableSortedSet;
import io.systole.cib.graph.TransitionKey;
import io.systole.kernel.NodeName;
import io.systole.xml.Element;
import java.util.Optional;

/** The outputs of {@link Orders}. */
public sealed interface OrdersEffect {

  record SendOrder(Order order) implements OrdersEffect {}

  /**
   * Send the DC's request to acknowledge a migration order, or the member's reply. Both use the
   * same message, and {@code witness} is the acknowledging member in both.
   */
  record SendToWitness(NodeName witness, Order order) implements OrdersEffect {}

  /** An operation of this DC's ledger has ended. */
  record EndOperation(TransitionKey key, LedgerEntryOutcome ending) implements OrdersEffect {}

  /** End the ledger entry of an operation that was ordered in an earlier round. */
  record EndInherited(TransitionKey key, LedgerEntryOutcome ending) implements OrdersEffect {}

  record Pass(Order order) implements OrdersEffect {}

  /** Report to the DC the end of an order that leaves no entry in the history. */
  record ReportEnd(TransitionKey key, int rc) implements OrdersEffect {}

  record AskHistory() implements OrdersEffect {}

  /** Reject the current round to force a new one, in which the DC notices the lost orders. */
  record RefuseRound() implements OrdersEffect {}

  /** Leave the cluster: nothing runs on this node any more, and the DC expects it to leave. */
  record Leave() implements OrdersEffect {}

  record StartPendingTimer(TransitionKey key) implements OrdersEffect {}

  record CancelPendingTimer(TransitionKey key) implements OrdersEffect {}

  /** A change of a history in the CIB. */
  sealed interface Write extends OrdersEffect {}

  record WritePending(Order order) implements Write {}

  record RemovePending(TransitionKey key) implements Write {}

  /**
   * Write an operation's result into the history.
   *
   * @param shown whether the history shows the operation as pending; that entry is then removed
   * @param further the results expected soon, to batch them into one write; empty to write at once
   */
  record WriteResult(
      TransitionKey key,
      Optional<Order> order,
      boolean shown,
      Optional<OutstandingResults> further,
      Element result)
      implements Write {}

  /** Record in the CIB that a notification has ended, so that a later DC knows it too. */
  record WriteNotification(TransitionKey key, Element result) implements Write {}

  /** Record a refused order as a failure, so that the scheduler knows it can't run on the node. */
  record WriteRefusal(Order order, String reason) implements Write {}

  record RemoveMonitor(Order order) implements Write {}

  record RemoveResource(Optional<Order> order, String resource) implements Write {}

  /**
   * Replace this node's history in the CIB.
   *
   * @param forRound whether this node waits for the write before it confirms its join
   * @param shown the orders whose "pending" entries must be removed along with the old history
   */
  record WriteHistory(Element history, boolean forRound, ImmutableSortedSet<TransitionKey> shown)
      implements Write {}
}

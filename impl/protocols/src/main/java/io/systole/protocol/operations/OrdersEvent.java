package io.systole.protocol.operations;

import com.google.common.collect.ImmutableSortedSet;
import io.systole.cib.graph.TransitionKey;
import io.systole.kernel.Epoch;
import io.systole.kernel.NodeName;
import io.systole.xml.Element;
import java.util.Optional;

/** The inputs of {@link Orders}. */
public sealed interface OrdersEvent {

  // On the DC.

  /**
   * The ledger has recorded an order.
   *
   * @param next the first member that has to acknowledge the order before a migration may begin
   */
  record OrderRecorded(Order order, Optional<NodeName> next) implements OrdersEvent {}

  /**
   * A member, the witness, has acknowledged the order for a migration.
   *
   * @param underWay whether the ledger still has the order
   * @param next the next member that has to acknowledge the order
   */
  record WitnessAnswered(Order order, Epoch seen, boolean underWay, Optional<NodeName> next)
      implements OrdersEvent {}

  /**
   * A member reports the end of an order that leaves no entry in the CIB.
   *
   * @param notification whether the order is a notification, whose failure changes nothing
   */
  record EndReported(TransitionKey key, boolean underWay, boolean expected, boolean notification)
      implements OrdersEvent {}

  /** A new round has taken over a ledger entry of an earlier round. */
  record EntryInherited(TransitionKey key, InheritedOperation inherited) implements OrdersEvent {}

  // On a member.

  record Ordered(NodeName sender, Order order, ObeyedDc authority, boolean executor)
      implements OrdersEvent {}

  record WitnessAsked(NodeName sender, NodeName witness, Order order, ObeyedDc authority)
      implements OrdersEvent {}

  record ShutdownOrdered(NodeName sender, Epoch epoch, NodeName to, ObeyedDc authority)
      implements OrdersEvent {}

  /** An order has run long enough to be shown as pending. */
  record PendingDue(TransitionKey key) implements OrdersEvent {}

  /** An operation has ended, or a recurring one has a new result: an {@code <lrm_resource>}. */
  record Executed(TransitionKey key, int rc, Form form, Element result) implements OrdersEvent {

    public enum Form {
      ENTRIES,
      /** The result is from a remote node that the CIB records as fenced. */
      ENTRIES_OF_FENCED_NODE,
      /** The result is that of a notification that has an entry in the CIB's ledger. */
      NOTIFICATION,
      NOTHING
    }
  }

  record ExecuteRefused(TransitionKey key, Epoch seen, String reason) implements OrdersEvent {}

  /** An order is outdated: an order of a later plan has reached a restarted executor first. */
  record OrderOutdated(TransitionKey key) implements OrdersEvent {}

  record OperationCancelled(TransitionKey key) implements OrdersEvent {}

  record ResourceForgotten(TransitionKey key, String resource) implements OrdersEvent {}

  /** This node is joining a round, and has to write its whole history into the CIB first. */
  record HistoryWanted(Epoch round) implements OrdersEvent {}

  /**
   * The executor has sent its whole history.
   *
   * @param queued whether an earlier history for the current round is still in the proposal queue
   */
  record HistoryArrived(Element history, Keys keys, Epoch seen, boolean executor, boolean queued)
      implements OrdersEvent {

    /**
     * The keys of the orders in the executor's history.
     *
     * @param ended outstanding orders that have a result
     * @param missing orders that the CIB shows as pending, and the executor does not know
     */
    public record Keys(
        ImmutableSortedSet<TransitionKey> pending,
        ImmutableSortedSet<TransitionKey> ended,
        ImmutableSortedSet<TransitionKey> missing) {}
  }
}

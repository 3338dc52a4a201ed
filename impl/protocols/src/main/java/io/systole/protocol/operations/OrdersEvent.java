package io.systole.protocol.operations;

import com.google.common.collect.ImmutableSortedSet;
import io.systole.cib.graph.TransitionKey;
import io.systole.kernel.Epoch;
import io.systole.kernel.NodeName;
import io.systole.xml.Element;
import java.util.Optional;

/** The inputs of {@link Orders}. */
public sealed interface OrdersEvent {

  // The following events occur on the DC.

  /**
   * The ledger has recorded an order, so the order can be sent.
   *
   * @param next for a migration, the first member to ask for an acknowledgment. All members must
   *     know of a migration before it begins, because any member may become the next DC
   */
  record OrderRecorded(Order order, Optional<NodeName> next) implements OrdersEvent {}

  /**
   * A member has acknowledged a migration order, so it knows of the migration if it becomes DC.
   *
   * @param underWay whether the ledger still has the order
   * @param next the next member that must acknowledge the order
   */
  record WitnessAnswered(Order order, Epoch seen, boolean underWay, Optional<NodeName> next)
      implements OrdersEvent {}

  /**
   * A member reports the end of an order that writes no history, such as canceling a monitor.
   *
   * @param notification whether the order is a notification, whose failure changes nothing
   */
  record EndReported(TransitionKey key, boolean underWay, boolean expected, boolean notification)
      implements OrdersEvent {}

  /** A new round has taken over a ledger entry of an earlier round. */
  record EntryInherited(TransitionKey key, InheritedOperation inherited) implements OrdersEvent {}

  // The following events occur on a member.

  record Ordered(NodeName sender, Order order, AcceptedDc authority, boolean executor)
      implements OrdersEvent {}

  record WitnessAsked(NodeName sender, NodeName witness, Order order, AcceptedDc authority)
      implements OrdersEvent {}

  record ShutdownOrdered(NodeName sender, Epoch epoch, NodeName to, AcceptedDc authority)
      implements OrdersEvent {}

  /** An order has run long enough to be shown as pending. */
  record PendingDue(TransitionKey key) implements OrdersEvent {}

  /** The executor reports an operation's result, as an {@code <lrm_resource>} element. */
  record Executed(TransitionKey key, int rc, Form form, Element result) implements OrdersEvent {

    public enum Form {
      ENTRIES,
      /** History entries for a fenced remote node. They are dropped unless an order awaits them. */
      ENTRIES_OF_FENCED_NODE,
      /** The end of a clone notification. It is written to the CIB so that a later DC knows it. */
      NOTIFICATION,
      NOTHING
    }
  }

  record ExecuteRefused(TransitionKey key, Epoch seen, String reason) implements OrdersEvent {}

  /** The executor has refused an order, because it already has an order from a later plan. */
  record OrderOutdated(TransitionKey key) implements OrdersEvent {}

  record OperationCancelled(TransitionKey key) implements OrdersEvent {}

  record ResourceForgotten(TransitionKey key, String resource) implements OrdersEvent {}

  /** This node is joining a round, and has to write its whole history into the CIB first. */
  record HistoryWanted(Epoch round) implements OrdersEvent {}

  /**
   * The executor has sent its whole history.
   *
   * @param queued whether this node's previous history for this round still waits to go to the CIB
   */
  record HistoryArrived(Element history, Keys keys, Epoch seen, boolean executor, boolean queued)
      implements OrdersEvent {

    /**
     * Sorts orders by their state in the executor's history. Each order is named by its key.
     *
     * @param ended the orders that were outstanding and now have a result
     * @param missing the orders that are pending in the CIB, but unknown to the executor
     */
    public record Keys(
        ImmutableSortedSet<TransitionKey> pending,
        ImmutableSortedSet<TransitionKey> ended,
        ImmutableSortedSet<TransitionKey> missing) {}
  }
}

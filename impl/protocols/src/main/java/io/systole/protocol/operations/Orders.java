package io.systole.protocol.operations;

import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.Maps;
import io.systole.cib.graph.GraphAction;
import io.systole.cib.graph.TransitionKey;
import io.systole.kernel.Draft;
import io.systole.kernel.Epoch;
import io.systole.kernel.Machine;
import io.systole.kernel.NodeName;
import io.systole.kernel.OcfResult;
import io.systole.kernel.SortedCollections;
import io.systole.kernel.Step;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Carries an order from the ledger to an executor, and the order's result back.
 *
 * <p>A member shows a slow operation as pending in its history, where agents and Pacemaker's tools
 * look for it ({@code record-pending}). The DC relies on the ledger, not on pending entries.
 *
 * <p>Spec: {@code OrdersNode}.
 */
public final class Orders implements Machine<OrdersState, OrdersEvent, OrdersEffect> {

  private final NodeName self;
  private final int places;

  /** Creates the machine for a node whose executor runs {@code places} operations at once. */
  public Orders(NodeName self, int places) {
    this.self = self;
    this.places = places;
  }

  @Override
  public Step<OrdersState, OrdersEffect> step(OrdersState state, OrdersEvent event) {
    Draft<OrdersState, OrdersEffect> draft = new Draft<>(state);
    switch (event) {
      case OrdersEvent.OrderRecorded recorded ->
          draft.emit(onward(recorded.order(), recorded.next()));
      case OrdersEvent.WitnessAnswered answered -> witnessAnswered(draft, answered);
      case OrdersEvent.EndReported reported -> endReported(draft, reported);
      case OrdersEvent.EntryInherited(TransitionKey key, InheritedOperation inherited) ->
          inherited
              .ending()
              .ifPresentOrElse(
                  ending -> draft.emit(new OrdersEffect.EndInherited(key, ending)),
                  () -> draft.refuse(OrdersRefusal.MAY_STILL_RUN));
      case OrdersEvent.Ordered ordered -> ordered(draft, ordered);
      case OrdersEvent.WitnessAsked(
              NodeName sender,
              NodeName witness,
              Order order,
              AcceptedDc dc) ->
          objection(sender, order.epoch(), witness, dc)
              .ifPresentOrElse(
                  draft::refuse, () -> draft.emit(new OrdersEffect.SendToWitness(witness, order)));
      case OrdersEvent.ShutdownOrdered(NodeName sender, Epoch epoch, NodeName to, AcceptedDc dc) ->
          objection(sender, epoch, to, dc)
              .ifPresentOrElse(draft::refuse, () -> draft.emit(new OrdersEffect.Leave()));
      case OrdersEvent.PendingDue(TransitionKey key) -> pendingDue(draft, key);
      case OrdersEvent.Executed executed -> executed(draft, executed);
      case OrdersEvent.ExecuteRefused refused ->
          withOrder(draft, refused.key(), order -> executeRefused(draft, order, refused));
      case OrdersEvent.OrderOutdated(TransitionKey key) ->
          withOrder(
              draft,
              key,
              _ -> {
                finishWithoutResult(draft, key);
                draft.emit(new OrdersEffect.ReportEnd(key, GraphAction.RC_NOT_DONE));
              });
      case OrdersEvent.OperationCancelled(TransitionKey key) ->
          withOrder(
              draft, key, order -> removed(draft, key, new OrdersEffect.RemoveMonitor(order)));
      case OrdersEvent.ResourceForgotten(TransitionKey key, String resource) ->
          removed(draft, key, new OrdersEffect.RemoveResource(state.order(key), resource));
      case OrdersEvent.HistoryWanted(Epoch round) -> {
        draft.set(state.awaitingHistory(Optional.of(round)));
        draft.emit(new OrdersEffect.AskHistory());
      }
      case OrdersEvent.HistoryArrived arrived -> historyArrived(draft, arrived);
    }
    return draft.step();
  }

  /**
   * Sends an order to its node. A migration order first goes to each member in turn, which proves
   * by its reply that it has the ledger entry. Any member may become the next DC and need that
   * entry, because the target's history does not show an incoming migration.
   */
  private static OrdersEffect onward(Order order, Optional<NodeName> witness) {
    return witness
        .<OrdersEffect>map(next -> new OrdersEffect.SendToWitness(next, order))
        .orElse(new OrdersEffect.SendOrder(order));
  }

  private static void witnessAnswered(
      Draft<OrdersState, OrdersEffect> draft, OrdersEvent.WitnessAnswered answered) {
    if (answered.order().epoch().equals(answered.seen()) && answered.underWay()) {
      draft.emit(onward(answered.order(), answered.next()));
    } else {
      draft.refuse(OrdersRefusal.NOT_ASKED);
    }
  }

  private static void endReported(
      Draft<OrdersState, OrdersEffect> draft, OrdersEvent.EndReported reported) {
    if (reported.underWay()) {
      boolean done = reported.expected() || reported.notification();
      draft.emit(
          new OrdersEffect.EndOperation(
              reported.key(),
              done ? LedgerEntryOutcome.SUCCEEDED : LedgerEntryOutcome.NEVER_BEGUN));
    } else {
      draft.refuse(OrdersRefusal.NOT_ASKED);
    }
  }

  /** Accepts an order. While the executor is not connected, the order waits. */
  private void ordered(Draft<OrdersState, OrdersEffect> draft, OrdersEvent.Ordered ordered) {
    Order order = ordered.order();
    Optional<OrdersRefusal> objection =
        objection(ordered.sender(), order.epoch(), order.to(), ordered.authority());
    if (objection.isPresent()) {
      draft.refuse(objection.get());
      return;
    }
    draft.set(draft.state().with(order));
    if (ordered.executor()) {
      draft.emit(new OrdersEffect.Pass(order));
    }
    boolean shows =
        switch (order.display()) {
          case NEVER -> false;
          case IF_PLACE_IS_FREE -> draft.state().outstanding().size() <= places;
          case ALWAYS -> true;
        };
    if (shows) {
      draft.emit(new OrdersEffect.StartPendingTimer(order.key()));
    }
  }

  private Optional<OrdersRefusal> objection(
      NodeName sender, Epoch epoch, NodeName to, AcceptedDc authority) {
    if (!to.equals(self)) {
      return Optional.of(OrdersRefusal.NOT_ADDRESSED);
    }
    if (epoch.compareTo(authority.seen()) < 0) {
      return Optional.of(OrdersRefusal.OLD_EPOCH);
    }
    if (!epoch.coordinator().equals(sender)) {
      return Optional.of(OrdersRefusal.NOT_FROM_DC);
    }
    return authority.confirmed().equals(Optional.of(epoch))
        ? Optional.empty()
        : Optional.of(OrdersRefusal.NOT_CONFIRMED);
  }

  private static void pendingDue(Draft<OrdersState, OrdersEffect> draft, TransitionKey key) {
    OrdersState state = draft.state();
    Optional<Order> order = state.order(key);
    if (order.isEmpty() || state.shown().contains(key)) {
      draft.refuse(OrdersRefusal.TIMER_OVER);
      return;
    }
    draft.set(state.showing(SortedCollections.with(state.shown(), key)));
    draft.emit(new OrdersEffect.WritePending(order.get()));
  }

  private static void executed(
      Draft<OrdersState, OrdersEffect> draft, OrdersEvent.Executed executed) {
    TransitionKey key = executed.key();
    Optional<Order> order = draft.state().order(key);
    switch (executed.form()) {
      case NOTHING -> {
        finishWithoutResult(draft, key);
        draft.emit(new OrdersEffect.ReportEnd(key, executed.rc()));
      }
      case NOTIFICATION -> {
        draft.emit(new OrdersEffect.WriteNotification(key, executed.result()));
        finishWithoutResult(draft, key);
      }
      case ENTRIES -> writeResult(draft, executed, order);
      case ENTRIES_OF_FENCED_NODE -> {
        if (order.isPresent()) {
          writeResult(draft, executed, order);
        } else {
          finishWithoutResult(draft, key);
        }
      }
    }
  }

  /** Writes a result. Only a result with the planned exit code may be delayed for batching. */
  private static void writeResult(
      Draft<OrdersState, OrdersEffect> draft,
      OrdersEvent.Executed executed,
      Optional<Order> order) {
    TransitionKey key = executed.key();
    boolean shown = finish(draft, key);
    Optional<OutstandingResults> further =
        order
            .filter(_ -> key.expects(executed.rc()))
            .map(own -> further(draft.state(), own.kind()));
    draft.emit(new OrdersEffect.WriteResult(key, order, shown, further, executed.result()));
  }

  /** Counts the results that should arrive soon. Skips slow operations, which show as pending. */
  private static OutstandingResults further(OrdersState state, Order.Kind kind) {
    int coming = 0;
    for (Order other : state.outstanding().values()) {
      if (other.kind() == kind && !state.shown().contains(other.key())) {
        coming++;
      }
    }
    return new OutstandingResults(kind, coming, !state.outstanding().isEmpty());
  }

  /** Informs the DC that the executor has refused the order, so that the DC stops waiting. */
  private static void executeRefused(
      Draft<OrdersState, OrdersEffect> draft, Order order, OrdersEvent.ExecuteRefused refused) {
    finishWithoutResult(draft, order.key());
    if (order.epoch().compareTo(refused.seen()) >= 0) {
      draft.emit(
          order.recorded()
              ? new OrdersEffect.WriteRefusal(order, refused.reason())
              : new OrdersEffect.ReportEnd(order.key(), GraphAction.RC_NOT_DONE));
    }
  }

  private static void removed(
      Draft<OrdersState, OrdersEffect> draft, TransitionKey key, OrdersEffect.Write removal) {
    draft.set(draft.state().without(key));
    draft.emit(removal);
    draft.emit(new OrdersEffect.ReportEnd(key, OcfResult.OK));
  }

  private static void historyArrived(
      Draft<OrdersState, OrdersEffect> draft, OrdersEvent.HistoryArrived arrived) {
    OrdersState state = draft.state();
    boolean forRound = state.historyFor().equals(Optional.of(arrived.seen())) || arrived.queued();
    // Drop the orders of a replaced DC. A restarted executor might not know the newer epoch, and
    // would run them.
    ImmutableSortedMap<TransitionKey, Order> open =
        ImmutableSortedMap.copyOfSorted(
            Maps.filterValues(
                state.outstanding(),
                order ->
                    order.epoch().compareTo(arrived.seen()) >= 0
                        && !arrived.keys().ended().contains(order.key())));
    draft.set(new OrdersState(open, arrived.keys().pending(), Optional.empty()));
    draft.emit(new OrdersEffect.WriteHistory(arrived.history(), forRound, state.shown()));
    if (arrived.executor()) {
      open.values().forEach(order -> draft.emit(new OrdersEffect.Pass(order)));
    }
    // The CIB shows an order as pending that neither the executor nor this controller has. Force a
    // new round, because only a round makes the DC notice lost orders.
    if (!forRound && !open.keySet().containsAll(arrived.keys().missing())) {
      draft.emit(new OrdersEffect.RefuseRound());
    }
  }

  private static void withOrder(
      Draft<OrdersState, OrdersEffect> draft, TransitionKey key, Consumer<Order> action) {
    draft.state().order(key).ifPresentOrElse(action, () -> draft.refuse(OrdersRefusal.NOT_ASKED));
  }

  private static void finishWithoutResult(
      Draft<OrdersState, OrdersEffect> draft, TransitionKey key) {
    if (finish(draft, key)) {
      draft.emit(new OrdersEffect.RemovePending(key));
    }
  }

  private static boolean finish(Draft<OrdersState, OrdersEffect> draft, TransitionKey key) {
    OrdersState state = draft.state();
    if (state.outstanding().containsKey(key)) {
      draft.emit(new OrdersEffect.CancelPendingTimer(key));
    }
    draft.set(state.without(key).showing(SortedCollections.without(state.shown(), key)));
    return state.shown().contains(key);
  }
}

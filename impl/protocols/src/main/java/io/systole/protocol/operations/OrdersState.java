package io.systole.protocol.operations;

import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.ImmutableSortedSet;
import io.systole.cib.graph.TransitionKey;
import io.systole.kernel.Epoch;
import io.systole.kernel.SortedCollections;
import java.util.Optional;

/**
 * The orders that this node has received.
 *
 * @param outstanding the orders that have not ended on this node's executor
 * @param shown the orders that this node's history shows as pending
 * @param historyFor the round that this node joins once the executor has sent its history
 */
public record OrdersState(
    ImmutableSortedMap<TransitionKey, Order> outstanding,
    ImmutableSortedSet<TransitionKey> shown,
    Optional<Epoch> historyFor) {

  public static final OrdersState INITIAL =
      new OrdersState(ImmutableSortedMap.of(), ImmutableSortedSet.of(), Optional.empty());

  Optional<Order> order(TransitionKey key) {
    return Optional.ofNullable(outstanding.get(key));
  }

  OrdersState with(Order order) {
    return new OrdersState(
        SortedCollections.with(outstanding, order.key(), order), shown, historyFor);
  }

  OrdersState without(TransitionKey key) {
    return new OrdersState(SortedCollections.without(outstanding, key), shown, historyFor);
  }

  OrdersState showing(ImmutableSortedSet<TransitionKey> keys) {
    return new OrdersState(outstanding, keys, historyFor);
  }

  OrdersState awaitingHistory(Optional<Epoch> round) {
    return new OrdersState(outstanding, shown, round);
  }
}

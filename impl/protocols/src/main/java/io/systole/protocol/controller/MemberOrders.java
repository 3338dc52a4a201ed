package io.systole.protocol.controller;

import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.ImmutableSortedSet;
import io.systole.cib.graph.TransitionKey;
import io.systole.kernel.Epoch;
import io.systole.kernel.SortedCollections;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * The orders that this node has received.
 *
 * @param outstanding the DC's orders that have not ended on this node's executor
 * @param shown the orders that this node's history shows as pending
 * @param historyFor the round for whose confirmation the executor's history is awaited
 * @param holding whether the executor had a resource that is not stopped when it last reported its
 *     history
 * @param leavingSince when this node was asked to leave, in seconds since 1970
 * @param left whether it may leave, or has left: it takes part in nothing any more
 */
public record MemberOrders(
    ImmutableSortedMap<TransitionKey, ControllerMessage.OperationOrdered> outstanding,
    ImmutableSortedSet<TransitionKey> shown,
    Optional<Epoch> historyFor,
    boolean holding,
    OptionalLong leavingSince,
    boolean left) {

  static final MemberOrders NONE =
      new MemberOrders(
          ImmutableSortedMap.of(),
          ImmutableSortedSet.of(),
          Optional.empty(),
          false,
          OptionalLong.empty(),
          false);

  MemberOrders with(ControllerMessage.OperationOrdered order) {
    return new MemberOrders(
        SortedCollections.with(outstanding, order.key(), order),
        shown,
        historyFor,
        holding,
        leavingSince,
        left);
  }

  MemberOrders without(TransitionKey key) {
    return new MemberOrders(
        SortedCollections.without(outstanding, key),
        shown,
        historyFor,
        holding,
        leavingSince,
        left);
  }

  MemberOrders awaitingHistory(Optional<Epoch> round) {
    return new MemberOrders(outstanding, shown, round, holding, leavingSince, left);
  }

  MemberOrders holding(boolean any) {
    return new MemberOrders(outstanding, shown, historyFor, any, leavingSince, left);
  }

  MemberOrders leaving(long nowSeconds) {
    return new MemberOrders(
        outstanding, shown, historyFor, holding, OptionalLong.of(nowSeconds), left);
  }

  MemberOrders gone() {
    return new MemberOrders(outstanding, shown, historyFor, holding, leavingSince, true);
  }

  MemberOrders showing(ImmutableSortedSet<TransitionKey> keys) {
    return new MemberOrders(outstanding, keys, historyFor, holding, leavingSince, left);
  }
}

package io.systole.protocol.controller;

import com.google.common.collect.ImmutableSortedMap;
import io.systole.cib.graph.TransitionKey;
import io.systole.kernel.Epoch;
import io.systole.kernel.SortedCollections;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * The orders that this node has received.
 *
 * @param outstanding the DC's orders that have not ended on this node's executor
 * @param historyFor the round for whose confirmation the executor's history is awaited
 * @param holding whether the executor had a resource that is not stopped when it last reported its
 *     history
 * @param leavingSince when this node was asked to leave, in seconds since 1970
 * @param left whether it may leave, or has left: it takes part in nothing any more
 */
public record MemberOrders(
    ImmutableSortedMap<TransitionKey, ControllerMessage.OperationOrdered> outstanding,
    Optional<Epoch> historyFor,
    boolean holding,
    OptionalLong leavingSince,
    boolean left) {

  static final MemberOrders NONE =
      new MemberOrders(
          ImmutableSortedMap.of(), Optional.empty(), false, OptionalLong.empty(), false);

  MemberOrders with(ControllerMessage.OperationOrdered order) {
    return new MemberOrders(
        SortedCollections.with(outstanding, order.key(), order),
        historyFor,
        holding,
        leavingSince,
        left);
  }

  MemberOrders without(TransitionKey key) {
    return new MemberOrders(
        SortedCollections.without(outstanding, key), historyFor, holding, leavingSince, left);
  }

  MemberOrders awaitingHistory(Optional<Epoch> round) {
    return new MemberOrders(outstanding, round, holding, leavingSince, left);
  }

  MemberOrders holding(boolean any) {
    return new MemberOrders(outstanding, historyFor, any, leavingSince, left);
  }

  MemberOrders leaving(long nowSeconds) {
    return new MemberOrders(outstanding, historyFor, holding, OptionalLong.of(nowSeconds), left);
  }

  MemberOrders gone() {
    return new MemberOrders(outstanding, historyFor, holding, leavingSince, true);
  }
}

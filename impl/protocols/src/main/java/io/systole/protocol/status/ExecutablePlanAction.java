package io.systole.protocol.status;

import com.google.common.collect.ImmutableList;
import io.systole.cib.graph.TransitionKey;
import io.systole.cib.history.Duty;
import io.systole.kernel.NodeName;
import io.systole.protocol.nodes.PlannedFencingInProgress;
import io.systole.protocol.operations.OrderRequest;
import java.util.Optional;

/** An action of a plan, converted from the graph for the machine that carries it out. */
public sealed interface ExecutablePlanAction {

  /**
   * An operation of a resource.
   *
   * @param connects the remote node that the operation connects to, so that the operation can wait
   *     for that node's fencing. Empty if there is no such node, or if it is already fenced
   */
  record Operate(OrderRequest request, Optional<NodeName> connects)
      implements ExecutablePlanAction {}

  /** Wait for the end of the operation with this key, which an earlier plan has begun. */
  record Await(Optional<TransitionKey> key) implements ExecutablePlanAction {}

  record Unrunnable() implements ExecutablePlanAction {}

  record Fence(NodeName target, PlannedFencingInProgress task) implements ExecutablePlanAction {}

  record Shutdown(NodeName node) implements ExecutablePlanAction {}

  /** A pseudo action. {@code keys} names the finished ledger entries that it removes, if any. */
  record Release(ImmutableList<TransitionKey> keys) implements ExecutablePlanAction {}

  /** A change of the CIB. */
  sealed interface Edit extends ExecutablePlanAction {}

  /** Forget the state of a guest node whose virtual machine has stopped. */
  record ForgetGuest(NodeName guest) implements Edit {}

  record ClearFailures(NodeName node, String resource) implements Edit {}

  record StoreDuties(ImmutableList<Duty> duties) implements Edit {}

  record EndDuties(ImmutableList<Duty> duties) implements Edit {}

  /** Delete a resource's history on a node. The action ends as soon as the edit is queued. */
  record ForgetResource(NodeName node, String resource) implements Edit {}
}

package io.systole.protocol.status;

import com.google.common.collect.ImmutableList;
import io.systole.cib.graph.TransitionKey;
import io.systole.cib.history.Duty;
import io.systole.kernel.NodeName;
import io.systole.protocol.nodes.FencingTask;
import io.systole.protocol.operations.OrderRequest;
import java.util.Optional;

/** An action of a plan, as the machine that carries it out needs it. */
public sealed interface PlanTask {

  /**
   * An operation of a resource.
   *
   * @param connects the remote node that it connects to, unless the CIB has that node as fenced
   */
  record Operate(OrderRequest request, Optional<NodeName> connects) implements PlanTask {}

  /** A wait for the operation of an earlier plan that has this key. */
  record Await(Optional<TransitionKey> key) implements PlanTask {}

  /** No node can run the action. */
  record Unrunnable() implements PlanTask {}

  /** A fencing or an unfencing. */
  record Fence(NodeName target, FencingTask task) implements PlanTask {}

  record Shutdown(NodeName node) implements PlanTask {}

  /** Entries of the ledger are not needed any more. A plain pseudo action has none. */
  record Release(ImmutableList<TransitionKey> keys) implements PlanTask {}

  /** A change of the CIB. */
  sealed interface Edit extends PlanTask {}

  /** The machine of a guest node has stopped. */
  record ForgetGuest(NodeName guest) implements Edit {}

  record ClearFailures(NodeName node, String resource) implements Edit {}

  /** These duties replace the stored ones. */
  record StoreDuties(ImmutableList<Duty> duties) implements Edit {}

  /** These duties are done. */
  record EndDuties(ImmutableList<Duty> duties) implements Edit {}

  /** The action ends as soon as the edit waits in the queue. */
  record ForgetResource(NodeName node, String resource) implements Edit {}
}

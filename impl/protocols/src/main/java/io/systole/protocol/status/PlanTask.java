package io.systole.protocol.status;

import com.google.common.collect.ImmutableList;
import io.systole.cib.graph.TransitionKey;
import io.systole.cib.history.Duty;
import io.systole.kernel.NodeName;
import io.systole.protocol.nodes.FencingTask;
import io.systole.protocol.planning.PlannerEvent;

/** An action of a plan, as the machine that carries it out needs it. */
public sealed interface PlanTask {

  /** The planner decides on it: an operation, a wait, or an action that no node can run. */
  record ForPlanner(PlannerEvent event) implements PlanTask {}

  /**
   * A fencing or an unfencing.
   *
   * @param empty whether the target is a remote node that is certain to hold nothing
   */
  record Fence(NodeName target, FencingTask task, boolean empty) implements PlanTask {}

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

package io.systole.protocol.planning;

import io.systole.cib.graph.TransitionGraph;
import io.systole.cib.graph.TransitionKey;
import io.systole.kernel.NodeName;
import io.systole.protocol.operations.LedgerEntryOutcome;
import io.systole.protocol.operations.OrderRequest;
import io.systole.xml.Element;
import java.time.Duration;
import java.util.Optional;

/** The outputs of {@link Planner}. */
public sealed interface PlannerEffect {

  /** Add to the fail counts any failures that occurred while the cluster had no DC. */
  record CountFailures() implements PlannerEffect {}

  record OpenLedger() implements PlannerEffect {}

  /** Set a node attribute. The next plan waits until the CIB has it. */
  record SetAttribute(NodeAttribute attribute, String value) implements PlannerEffect {}

  /** Set or remove a node attribute; no plan waits for it. The string "value++" increments it. */
  record UpdateAttribute(NodeName node, String name, Optional<String> value)
      implements PlannerEffect {}

  static PlannerEffect removal(NodeName node, String attribute) {
    return new UpdateAttribute(node, attribute, Optional.empty());
  }

  /** Start the pause before a fence device is restarted. It grows with consecutive failures. */
  record StartDeviceRetry(String device, int failures) implements PlannerEffect {}

  record AskScheduler(long number) implements PlannerEffect {}

  /** Parse a graph; {@link PlannerEvent.PlanRead} or {@link PlannerEvent.PlanFailed} follows. */
  record ReadPlan(long number, Element graph, long nowSeconds) implements PlannerEffect {}

  record StartPlan(TransitionGraph graph, long nowSeconds) implements PlannerEffect {}

  /** End the transition, and withdraw its orders that are not sent. */
  record DropPlan() implements PlannerEffect {}

  /** Have the ledger send its waiting orders and write its changes to the CIB right now. */
  record Dispatch() implements PlannerEffect {}

  record RequestOrder(OrderRequest request) implements PlannerEffect {}

  record EndOperation(TransitionKey key, LedgerEntryOutcome ending) implements PlannerEffect {}

  record ConfirmAction(int action) implements PlannerEffect {}

  record StartTimer(Wait timer) implements PlannerEffect {}

  record StartRecheck(Duration after) implements PlannerEffect {}

  record CancelTimer(Wait timer) implements PlannerEffect {}

  enum Wait {
    FENCING_RETRY,
    SCHEDULE_RETRY,
    RECHECK,
    TRANSITION_DELAY
  }
}

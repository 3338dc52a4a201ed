package io.systole.protocol.planning;

import com.google.common.collect.ImmutableList;
import io.systole.cib.graph.TransitionGraph;
import io.systole.cib.graph.TransitionKey;
import io.systole.kernel.NodeName;
import io.systole.protocol.operations.LedgerEntryOutcome;
import io.systole.protocol.operations.OrderRequest;
import io.systole.xml.Element;
import java.time.Duration;
import java.util.Optional;
import java.util.SortedSet;

/** The inputs of {@link Planner}. */
public sealed interface PlannerEvent {

  // The DC's round.

  record BecameDc() implements PlannerEvent {}

  record SteppedDown() implements PlannerEvent {}

  /** The new DC's update of each {@code <node_state>} has been written to the CIB. */
  record StatesWritten() implements PlannerEvent {}

  /** All edits of the new DC have reached its own CIB, so it can take over the ledger. */
  record CibCaughtUp() implements PlannerEvent {}

  // Reasons to plan.

  record PlanWanted(NeedForNewPlan.Level level, String reason) implements PlannerEvent {}

  /** The CIB has a change that no plan has caused. {@code label} is the affected node, or empty. */
  record ChangeSeen(CibChangeKind change, String label) implements PlannerEvent {}

  /** It is time to plan again, even if the CIB still lacks an attribute that the DC has set. */
  record RetryDue(String reason) implements PlannerEvent {}

  /** The DC sets an attribute that the next plan has to see. */
  record AttributeWanted(NodeAttribute attribute, String value) implements PlannerEvent {}

  record AttributeSeen(NodeAttribute attribute) implements PlannerEvent {}

  record RemoteFenced(NodeName node) implements PlannerEvent {}

  /**
   * An event from which node attributes such as fail counts are derived. The planner handles it
   * even after this node has stopped being the DC.
   */
  sealed interface OfResults extends PlannerEvent {}

  /** The CIB has a new result. */
  record ResultRead(OperationResult result, ResultFacts facts) implements OfResults {}

  /** A new DC has found these failures in the CIB. Some may be from the time without a DC. */
  record FailuresFound(ImmutableList<OperationResult> failures, ResultFacts facts)
      implements OfResults {}

  /**
   * The pause after a failed start of a fence device is over.
   *
   * @param failedOn the members whose history has a failed start of the device
   * @param running whether the device runs on a member
   */
  record DeviceRetryDue(
      String device, ImmutableList<NodeName> failedOn, boolean running, ResultFacts facts)
      implements OfResults {}

  /**
   * These primaries have received a promotion score, so their promotion holds can be removed. The
   * DC removes the holds, because the attribute manager can't see scores in the configuration.
   */
  record HoldsScored(ImmutableList<NodeAttribute> holds) implements OfResults {}

  // The exchange with the scheduler.

  /**
   * The DC could ask the scheduler now.
   *
   * @param delayed whether the cluster has a {@code transition-delay}
   * @param early whether the DC would ask early, before it copies changed attributes into the CIB
   */
  record AskDue(PlanningPreconditions readiness, boolean delayed, boolean early)
      implements PlannerEvent {}

  record DelayPassed() implements PlannerEvent {}

  record PlanArrived(long number, Element graph, long nowSeconds) implements PlannerEvent {}

  /** The graph is valid. {@code recheck} is when to plan again if nothing happens. */
  record PlanRead(TransitionGraph graph, Optional<Duration> recheck, long nowSeconds)
      implements PlannerEvent {}

  /** The scheduler has failed, or its graph is not valid. */
  record PlanFailed(long number) implements PlannerEvent {}

  record SchedulerLost() implements PlannerEvent {}

  // Events of the running plan.

  /**
   * An operation is ready to run, because all its inputs are complete.
   *
   * @param reachable whether the node for the operation is a member, or is still expected back
   */
  record OperationDue(int action, OrderRequest request, boolean reachable, Fencing fencing)
      implements PlannerEvent {

    /** The fencing state of the remote node that an operation is about to connect to. */
    public enum Fencing {
      /** The operation connects to no remote node, or that node's fencing is no obstacle. */
      NONE,
      UNDER_WAY,
      /** The remote node was fenced, but the CIB does not record that yet. */
      UNRECORDED
    }
  }

  /**
   * An action waits for an operation of an earlier plan.
   *
   * @param key the operation's key; empty if the operation succeeded while the scheduler planned
   */
  record AwaitDue(PlannedAction action, Optional<TransitionKey> key) implements PlannerEvent {}

  record ActionUnrunnable(int action) implements PlannerEvent {}

  /** An order that changes a resource was sent. */
  record OrderSent() implements PlannerEvent {}

  /**
   * An operation has ended.
   *
   * @param label a text that names the resource and the node
   * @param key the operation's key, if the ledger has the operation under way
   * @param awaited whether an action of the running plan waits for the operation
   */
  record ResultSeen(
      String label, Optional<TransitionKey> key, LedgerEntryOutcome ending, boolean awaited)
      implements PlannerEvent {}

  record ActionEnded(PlannedAction action, boolean succeeded) implements PlannerEvent {}

  /**
   * A fencing or an unfencing has ended.
   *
   * @param action the fencing's action in the running plan, if any
   * @param reason the reason for a new plan, used if no action waits for the fencing
   */
  record FencingEnded(Optional<PlannedAction> action, boolean succeeded, String reason)
      implements PlannerEvent {}

  /**
   * The state of the running plan after an event.
   *
   * @param started the actions that have begun and not ended
   * @param writing whether a write of the ledger is under way
   */
  record RunObserved(SortedSet<Integer> started, boolean writing) implements PlannerEvent {}

  /** The transition has nothing more to do. */
  record RunEnded(boolean complete) implements PlannerEvent {}
}

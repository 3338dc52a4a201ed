package io.systole.protocol.operations;

import com.google.common.collect.ImmutableList;
import io.systole.cib.graph.TransitionKey;
import io.systole.cib.history.Intent;
import io.systole.kernel.NodeName;

/** The inputs of the ledger. */
public sealed interface LedgerEvent {
  /**
   * A DC takes the ledger over.
   *
   * @param recorded the entries in the CIB
   * @param reported the operations that executors have reported as running
   */
  record LedgerOpened(ImmutableList<Intent> recorded, ImmutableList<Intent> reported)
      implements LedgerEvent {}

  /** The inputs of an action of the plan are complete. */
  record OrderRequested(OrderRequest request) implements LedgerEvent {}

  /** The plan is outdated. The orders that have not been sent are withdrawn. */
  record PlanDropped() implements LedgerEvent {}

  /**
   * It is time to admit waiting orders, and to bring the CIB up to date.
   *
   * @param nowSeconds since 1970; for display only
   */
  record DispatchDue(ActionLimits limits, long nowSeconds) implements LedgerEvent {}

  /** The CIB has the entries of the last {@link LedgerEffect.WriteLedger}. */
  record LedgerWritten() implements LedgerEvent {}

  /** A result or the report of an executor has arrived. */
  record OperationEnded(TransitionKey key, Ending ending) implements LedgerEvent {}

  /** A node was fenced, or is known to be down for another reason. */
  record NodeFenced(NodeName node) implements LedgerEvent {}

  /** All that had to follow an ended operation is done. */
  record EntryReleased(TransitionKey key) implements LedgerEvent {}

  /** An operation has no result after its timeout. */
  record DeadlinePassed(TransitionKey key) implements LedgerEvent {}

  /** This node is not the DC any more. */
  record LedgerClosed() implements LedgerEvent {}
}

package io.systole.protocol.operations;

import com.google.common.collect.ImmutableList;
import io.systole.cib.graph.TransitionKey;
import io.systole.cib.history.Claim;
import io.systole.cib.history.LedgerEntry;
import io.systole.cib.history.ObservedRole;
import io.systole.kernel.NodeName;
import java.util.Optional;

/** The inputs of the ledger. */
public sealed interface LedgerEvent {
  /**
   * A DC takes the ledger over.
   *
   * @param recorded the entries in the CIB
   * @param reported the operations that executors have reported as running
   */
  record LedgerOpened(ImmutableList<LedgerEntry> recorded, ImmutableList<LedgerEntry> reported)
      implements LedgerEvent {}

  /**
   * A new DC takes the claims over, right after {@link LedgerOpened}.
   *
   * @param recorded the claims in the CIB
   * @param found the claims that follow from the histories
   * @param refusals how many orders earlier DCs have refused
   */
  record ClaimsInherited(
      ImmutableList<Claim> recorded,
      ImmutableList<Claim> found,
      ClaimCheckInputs around,
      long refusals)
      implements LedgerEvent {}

  /** A plan begins. The ledger receives the current instance limits and node states. */
  record SurroundingsRead(ClaimCheckInputs around) implements LedgerEvent {}

  /**
   * A node's history in the CIB shows a new state of a resource.
   *
   * @param key the key of the order whose result has changed the history
   */
  record ResourceSeen(ObservedRole sighting, Optional<TransitionKey> key) implements LedgerEvent {}

  /**
   * The DC requests the fencing of a node.
   *
   * @param again whether the node is already recorded as down, with no other fencing in progress
   */
  record FencingOrdered(NodeName node, boolean again) implements LedgerEvent {}

  /** A fence device or an administrator has confirmed that the node was off. */
  record FencingConfirmed(NodeName node) implements LedgerEvent {}

  /** The plan requests an operation, because all actions before it have ended. */
  record OrderRequested(OrderRequest request) implements LedgerEvent {}

  /** The plan is outdated. The orders that have not been sent are withdrawn. */
  record PlanDropped() implements LedgerEvent {}

  /**
   * It is time to admit waiting orders, and to bring the CIB up to date.
   *
   * @param nowSeconds since 1970; for display only
   */
  record DispatchDue(OrderAdmissionLimits limits, long nowSeconds) implements LedgerEvent {}

  /** The CIB has the entries of the last {@link LedgerEffect.WriteLedger}. */
  record LedgerWritten() implements LedgerEvent {}

  /** An operation has ended, with the given outcome. */
  record OperationEnded(TransitionKey key, LedgerEntryOutcome ending) implements LedgerEvent {}

  /** A node was fenced, or is down for another reason. Its entries end; its claims remain. */
  record NodeFenced(NodeName node) implements LedgerEvent {}

  /** All steps that had to follow an ended operation are done, so its entry is removed. */
  record EntryReleased(TransitionKey key) implements LedgerEvent {}

  /** An operation has no result after its timeout. */
  record DeadlinePassed(TransitionKey key) implements LedgerEvent {}

  record LedgerClosed() implements LedgerEvent {}
}

package io.systole.protocol.operations;

import java.util.Optional;

/**
 * The facts about an operation that was ordered in an earlier round. Each node that joins the new
 * round reports its history. If the order's recipient has joined and its history lacks the
 * operation, the operation will never begin.
 *
 * @param succeeded whether the operation has succeeded; empty if the CIB has no result
 * @param reported whether the node that received the order has joined, and so has sent its history
 * @param connected false if the operation was for a remote node whose host has lost the connection
 * @param running whether the history shows the operation as pending
 * @param migration whether the operation is a {@code migrate_to}
 * @param active whether the history shows the resource as active on the node
 */
public record InheritedOperation(
    Optional<Boolean> succeeded,
    boolean reported,
    boolean connected,
    boolean running,
    boolean migration,
    boolean active) {

  /**
   * Returns how the operation has ended; empty if it might still run. An operation that is missing
   * from the history normally never began. The exception is a migration whose resource is gone from
   * the source node. That migration may have run before the executor lost its history.
   */
  Optional<LedgerEntryOutcome> ending() {
    if (succeeded.isPresent() || !reported) {
      return succeeded.map(
          success -> success ? LedgerEntryOutcome.SUCCEEDED : LedgerEntryOutcome.FAILED);
    }
    if (!connected) {
      return Optional.of(LedgerEntryOutcome.UNKNOWN);
    }
    return running
        ? Optional.empty()
        : Optional.of(
            migration && !active ? LedgerEntryOutcome.UNKNOWN : LedgerEntryOutcome.NEVER_BEGUN);
  }
}

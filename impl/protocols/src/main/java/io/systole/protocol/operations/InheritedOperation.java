package io.systole.protocol.operations;

import java.util.Optional;

/**
 * The facts about an operation that was ordered in an earlier round. All members have rewritten
 * their histories in the new round. So an operation that appears in no history will never begin.
 *
 * @param succeeded the operation's result, if the CIB has one
 * @param reported whether the order's recipient is a member of the new round
 * @param connected whether the recipient is the operation's node, or is still connected to it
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
   * Returns how the operation has ended; empty if it might still run. An unrecorded migration of a
   * now inactive resource has an unknown ending, because the executor might have lost its history.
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

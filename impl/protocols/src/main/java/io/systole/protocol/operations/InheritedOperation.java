package io.systole.protocol.operations;

import java.util.Optional;

/**
 * The facts about an operation that was ordered in an earlier round. All members have rewritten
 * their histories in the new round, so an order that is in no history will never begin.
 *
 * @param succeeded the operation's result, if the CIB has one
 * @param reported whether the node that received the order is a member of the new round
 * @param connected whether that node is the operation's node, or is still connected to it
 * @param running whether the history has the operation as pending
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
   * How the operation has ended; empty if it may still run. A migration that is missing from the
   * history may still have run if the resource is inactive: the executor may have lost its history.
   */
  Optional<OperationEnding> ending() {
    if (succeeded.isPresent() || !reported) {
      return succeeded.map(success -> success ? OperationEnding.SUCCEEDED : OperationEnding.FAILED);
    }
    if (!connected) {
      return Optional.of(OperationEnding.UNKNOWN);
    }
    return running
        ? Optional.empty()
        : Optional.of(migration && !active ? OperationEnding.UNKNOWN : OperationEnding.NEVER_BEGUN);
  }
}

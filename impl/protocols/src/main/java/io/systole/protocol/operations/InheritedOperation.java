package io.systole.protocol.operations;

import java.util.Optional;

/**
 * An operation of an earlier round, as the histories show it. Each member has written its
 * executor's history under the new epoch, so an order that is in no history will never begin.
 *
 * @param succeeded the operation's result, if the CIB has one
 * @param reported whether the node whose executor got the order is a member of the new round
 * @param connected whether that executor is on the operation's node, or still connected to it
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
   * How the operation has ended; empty if it may still run. If the history lacks a migration and
   * the resource is not active, the ending is unknown: the executor may have lost its history.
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

package io.systole.protocol.operations;

import java.util.Optional;

/**
 * An operation that an earlier round has begun, as the histories show it. Each member has written
 * its executor's history under the new epoch, so an order that no history has will never begin.
 *
 * @param succeeded the result, if the CIB has one
 * @param reported whether the operation's performer is a member of the new round
 * @param connected whether the performer is the operation's node, or is still connected to that
 *     node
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
   * How the operation has ended; empty if it may still run. A migration that the history lacks
   * counts as unknown unless the resource is still active: the executor may have lost its memory.
   */
  Optional<Ending> ending() {
    if (succeeded.isPresent() || !reported) {
      return succeeded.map(success -> success ? Ending.SUCCEEDED : Ending.FAILED);
    }
    if (!connected) {
      return Optional.of(Ending.UNKNOWN);
    }
    return running
        ? Optional.empty()
        : Optional.of(migration && !active ? Ending.UNKNOWN : Ending.NEVER_BEGUN);
  }
}

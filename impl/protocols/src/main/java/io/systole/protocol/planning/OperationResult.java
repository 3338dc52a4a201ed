package io.systole.protocol.planning;

import io.systole.cib.FailCountKey;
import io.systole.kernel.NodeName;
import io.systole.kernel.Task;
import java.util.Optional;

/**
 * The result of an operation, as the CIB has it.
 *
 * @param operation the operation's name, which is part of the name of its fail count
 * @param at when the operation ended, in seconds since 1970; empty if unknown
 * @param deviceStart whether the operation is the start of a fence device
 * @param promotedWithoutScore whether the agent reported the promoted role, and the node has no
 *     promotion score for the resource
 */
public record OperationResult(
    NodeName node,
    String resource,
    String operation,
    int intervalMillis,
    boolean asExpected,
    Optional<String> at,
    boolean deviceStart,
    boolean promotedWithoutScore) {

  Task task() {
    return Task.of(operation);
  }

  FailCountKey failCount() {
    return FailCountKey.of(resource, operation, intervalMillis);
  }
}

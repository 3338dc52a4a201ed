package io.systole.protocol.nodes;

import com.google.common.collect.ImmutableList;
import io.systole.kernel.NodeName;
import java.util.Optional;

/**
 * The facts in the CIB that show whether a new round's first plan is certain to fence a node.
 *
 * @param missing the nodes that should be members, and are not in the view
 * @param wereWorking whether all missing nodes had joined, and none was shutting down
 * @param fenceable whether all missing nodes have the type {@code member}, and a device exists
 * @param delayed whether {@code transition-delay} or {@code priority-fencing-delay} is set
 * @param unmanaged whether anything is unmanaged or in maintenance. A plan fences only if at least
 *     one resource is managed, and only the scheduler can check that
 */
public record NodeLossFacts(
    ImmutableList<NodeName> missing,
    boolean wereWorking,
    boolean fenceable,
    boolean delayed,
    boolean unmanaged) {

  /** The lost node, if it is the only one and a plan would fence it. Spec: {@code CertainLoss}. */
  public Optional<NodeName> certainTarget(FencingPolicy policy) {
    return missing.size() == 1
            && wereWorking
            && fenceable
            && policy.enabled()
            && !delayed
            && !unmanaged
        ? Optional.of(missing.getFirst())
        : Optional.empty();
  }
}

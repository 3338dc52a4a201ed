package io.systole.protocol.nodes;

import com.google.common.collect.ImmutableList;
import io.systole.kernel.NodeName;
import java.util.Optional;

/**
 * The facts of the CIB that show whether the plan of a new round is certain to begin with a
 * fencing.
 *
 * @param missing the nodes that should be members, and are not in the view
 * @param wereWorking whether all missing nodes had joined, and none was shutting down
 * @param fenceable whether the missing nodes are listed as full members, and a fence device exists
 * @param delayed whether {@code transition-delay} or {@code priority-fencing-delay} is set
 * @param unmanaged whether anything is unmanaged or in maintenance. Nothing is fenced while no
 *     resource is managed, and only the scheduler knows whether a resource is managed
 */
public record NodeLoss(
    ImmutableList<NodeName> missing,
    boolean wereWorking,
    boolean fenceable,
    boolean delayed,
    boolean unmanaged) {

  /** The one lost node, if the scheduler would fence it at once. Spec: {@code CertainLoss}. */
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

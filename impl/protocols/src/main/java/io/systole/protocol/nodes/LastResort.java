package io.systole.protocol.nodes;

import com.google.common.collect.ImmutableSortedSet;
import com.google.common.collect.Sets;
import io.systole.kernel.NodeName;
import java.util.Optional;
import java.util.Set;

/**
 * Decides whether to fence the members that do not vote in a stalled election. Without a DC, no
 * scheduler can be asked. So this class checks only the cluster options that forbid all fencing,
 * and no settings of nodes or resources.
 *
 * <p>Spec: {@code LastResort}.
 *
 * @param mayFence whether the view has quorum, or the cluster ignores the loss of quorum
 */
public record LastResort(
    ImmutableSortedSet<NodeName> members,
    ImmutableSortedSet<NodeName> voters,
    boolean mayFence,
    FencingPolicy policy) {

  /**
   * The node that requests the fencing: the last DC if it has voted, or else the first of {@code
   * voters}, which must not be empty.
   */
  public NodeName requester(NodeName lastDc) {
    return voters.contains(lastDc) ? lastDc : voters.first();
  }

  public Set<NodeName> silent() {
    return Sets.difference(members, voters);
  }

  public Optional<String> objection() {
    if (!policy.enabled()) {
      return Optional.of("fencing is disabled");
    }
    if (policy.maintenance()) {
      return Optional.of("the cluster is in maintenance mode");
    }
    if (!mayFence) {
      return Optional.of("this part of the cluster has no quorum");
    }
    return 2 * voters.size() < members.size()
        ? Optional.of("most members are silent, so this node may be at fault")
        : Optional.empty();
  }
}

package io.systole.protocol.operations;

import com.google.common.collect.ImmutableSortedSet;
import io.systole.cib.resources.ActiveInstanceLimits;
import io.systole.kernel.NodeName;
import io.systole.kernel.SortedCollections;

/**
 * The facts by which claims are judged. They come from the configuration and from the round, never
 * from a plan. Names of nodes are in lower case.
 *
 * @param present the members and connected remote nodes whose fencing has not been requested
 * @param unfenced the lost cluster nodes. Another DC may have given them orders, so each counts as
 *     a holder of every resource
 */
public record ClaimContext(
    ActiveInstanceLimits allowed,
    ImmutableSortedSet<NodeName> present,
    ImmutableSortedSet<NodeName> unfenced) {

  static final ClaimContext NONE =
      new ClaimContext(ActiveInstanceLimits.NONE, ImmutableSortedSet.of(), ImmutableSortedSet.of());

  /** Whether a claim counts. On an absent node it counts only if the resource needs fencing. */
  boolean counts(String resource, NodeName node) {
    return allowed.of(resource).needsFencing() || present.contains(node);
  }

  ClaimContext without(NodeName node) {
    return new ClaimContext(allowed, SortedCollections.without(present, node), unfenced);
  }

  ClaimContext fenced(NodeName node) {
    return new ClaimContext(
        allowed,
        SortedCollections.without(present, node),
        SortedCollections.without(unfenced, node));
  }
}

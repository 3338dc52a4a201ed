package io.systole.protocol.operations;

import com.google.common.collect.ImmutableSortedSet;
import io.systole.cib.resources.ActiveInstanceLimits;
import io.systole.kernel.NodeName;
import io.systole.kernel.SortedCollections;

/**
 * The facts that the ledger needs to check claims. They come from the configuration and from the
 * round, never from a plan. Names of nodes are in lower case.
 *
 * @param present the members and connected remote nodes whose fencing has not been requested
 * @param unfenced the lost cluster nodes that are not fenced yet. Another DC might have given them
 *     orders, so the ledger assumes that they hold every resource
 */
public record ClaimCheckInputs(
    ActiveInstanceLimits allowed,
    ImmutableSortedSet<NodeName> present,
    ImmutableSortedSet<NodeName> unfenced) {

  static final ClaimCheckInputs NONE =
      new ClaimCheckInputs(
          ActiveInstanceLimits.NONE, ImmutableSortedSet.of(), ImmutableSortedSet.of());

  boolean counts(String resource, NodeName node) {
    return allowed.of(resource).needsFencing() || present.contains(node);
  }

  ClaimCheckInputs without(NodeName node) {
    return new ClaimCheckInputs(allowed, SortedCollections.without(present, node), unfenced);
  }

  ClaimCheckInputs fenced(NodeName node) {
    return new ClaimCheckInputs(
        allowed,
        SortedCollections.without(present, node),
        SortedCollections.without(unfenced, node));
  }
}

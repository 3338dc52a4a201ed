package io.systole.protocol.nodes;

import com.google.common.collect.ImmutableSortedSet;
import io.systole.kernel.NodeName;

/**
 * The expected states of nodes, as the CIB has them.
 *
 * @param up the nodes that should be members
 * @param down the nodes that have shut down cleanly, or were fenced
 */
public record ExpectedNodeStates(
    ImmutableSortedSet<NodeName> up, ImmutableSortedSet<NodeName> down) {}

package io.systole.protocol.election;

import com.google.common.collect.ImmutableSortedSet;
import io.systole.kernel.NodeName;

/**
 * The fixed settings of an election machine.
 *
 * @param expected all configured nodes of the cluster
 */
public record ElectionConstants(NodeName self, ImmutableSortedSet<NodeName> expected) {}

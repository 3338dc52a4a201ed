package io.systole.cib.lineage;

import com.google.common.collect.ImmutableSortedSet;
import io.systole.kernel.NodeName;

/** The nodes that have begun a term without a majority. All must store each change of the term. */
public record Survivors(ImmutableSortedSet<NodeName> nodes, Basis basis) {}

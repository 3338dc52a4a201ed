package io.systole.protocol.leadership;

import com.google.common.collect.ImmutableSortedSet;
import io.systole.cib.lineage.Survivors;
import io.systole.kernel.NodeName;
import io.systole.kernel.SortedCollections;
import java.util.Optional;
import java.util.Set;

/**
 * The past events that may allow a partition to begin a term without a majority.
 *
 * <p>Spec: the variable {@code node} of {@code Survivors}.
 *
 * @param companions the nodes that have been in the view ever since a majority last began a term
 * @param confirmedOff the nodes that an administrator has confirmed to be off. Cleared whenever a
 *     node enters the view
 * @param last the survivors that began the local CIB's term; empty if a majority began the term
 */
public record PartitionHistory(
    ImmutableSortedSet<NodeName> companions,
    ImmutableSortedSet<NodeName> confirmedOff,
    Optional<Survivors> last) {

  public static final PartitionHistory NONE =
      new PartitionHistory(ImmutableSortedSet.of(), ImmutableSortedSet.of(), Optional.empty());

  /** Remembers {@code members} as the nodes of the latest term that had a majority. */
  public PartitionHistory inStepWith(ImmutableSortedSet<NodeName> members) {
    return new PartitionHistory(members, confirmedOff, last);
  }

  /**
   * Forgets the nodes that have left the view. If a node arrives, also forgets which nodes were
   * confirmed to be off. The newcomer may have seen those nodes running in the meantime.
   */
  public PartitionHistory seeing(Set<NodeName> reachable, boolean arrival) {
    return new PartitionHistory(
        SortedCollections.only(companions, reachable::contains),
        arrival ? ImmutableSortedSet.of() : confirmedOff,
        last);
  }

  public PartitionHistory confirming(NodeName node) {
    return new PartitionHistory(companions, SortedCollections.with(confirmedOff, node), last);
  }

  PartitionHistory holding(Optional<Survivors> survivors) {
    return new PartitionHistory(companions, confirmedOff, survivors);
  }
}

package io.systole.protocol.leadership;

import com.google.common.collect.ImmutableSortedSet;
import io.systole.cib.lineage.Survivors;
import io.systole.kernel.NodeName;
import io.systole.kernel.SortedCollections;
import java.util.Optional;
import java.util.Set;

/**
 * A controller's memory of its partition, from which {@link PartitionFacts} are read.
 *
 * <p>Spec: the variable {@code node} of {@code Survivors}.
 *
 * @param companions the nodes of the last majority term that have been in every view since
 * @param confirmedOff nodes that an administrator has confirmed off since a node last arrived
 * @param last the survivors that began this replica's term, if it had no majority
 */
public record PartitionMemory(
    ImmutableSortedSet<NodeName> companions,
    ImmutableSortedSet<NodeName> confirmedOff,
    Optional<Survivors> last) {

  public static final PartitionMemory NONE =
      new PartitionMemory(ImmutableSortedSet.of(), ImmutableSortedSet.of(), Optional.empty());

  /** The memory after a majority has stored a term with these members. */
  public PartitionMemory inStepWith(ImmutableSortedSet<NodeName> members) {
    return new PartitionMemory(members, confirmedOff, last);
  }

  /**
   * The memory in a new view.
   *
   * @param arrival whether a node has arrived, which may have met a node that was confirmed off
   */
  public PartitionMemory seeing(Set<NodeName> reachable, boolean arrival) {
    return new PartitionMemory(
        SortedCollections.only(companions, reachable::contains),
        arrival ? ImmutableSortedSet.of() : confirmedOff,
        last);
  }

  public PartitionMemory confirming(NodeName node) {
    return new PartitionMemory(companions, SortedCollections.with(confirmedOff, node), last);
  }

  PartitionMemory holding(Optional<Survivors> survivors) {
    return new PartitionMemory(companions, confirmedOff, survivors);
  }
}

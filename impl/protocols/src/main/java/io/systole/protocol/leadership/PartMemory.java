package io.systole.protocol.leadership;

import com.google.common.collect.ImmutableSortedSet;
import io.systole.cib.lineage.Survivors;
import io.systole.kernel.NodeName;
import io.systole.kernel.SortedCollections;
import java.util.Optional;
import java.util.Set;

/**
 * A controller's memory of its partition, from which {@link PartFacts} are read.
 *
 * <p>Spec: the variable {@code node} of {@code Survivors}.
 *
 * @param companions the members of the last term of a majority that were in each view since
 * @param confirmedOff nodes that an administrator has confirmed off since a node last arrived
 * @param last the survivors of the term of this node's replica
 */
public record PartMemory(
    ImmutableSortedSet<NodeName> companions,
    ImmutableSortedSet<NodeName> confirmedOff,
    Optional<Survivors> last) {

  public static final PartMemory NONE =
      new PartMemory(ImmutableSortedSet.of(), ImmutableSortedSet.of(), Optional.empty());

  /** The memory after a majority has stored a term with these members. */
  public PartMemory inStepWith(ImmutableSortedSet<NodeName> members) {
    return new PartMemory(members, confirmedOff, last);
  }

  /**
   * The memory in a new view.
   *
   * @param arrival whether a node has arrived. It may have met a node that was confirmed off
   */
  public PartMemory seeing(Set<NodeName> reachable, boolean arrival) {
    return new PartMemory(
        SortedCollections.only(companions, reachable::contains),
        arrival ? ImmutableSortedSet.of() : confirmedOff,
        last);
  }

  public PartMemory confirming(NodeName node) {
    return new PartMemory(companions, SortedCollections.with(confirmedOff, node), last);
  }

  PartMemory holding(Optional<Survivors> survivors) {
    return new PartMemory(companions, confirmedOff, survivors);
  }
}

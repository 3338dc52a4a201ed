package io.systole.protocol.leadership;

import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.ImmutableSortedSet;
import com.google.common.collect.Sets;
import io.systole.kernel.NodeName;
import java.util.Comparator;
import java.util.Set;
import java.util.TreeMap;

/**
 * Which node holds each node's vote. These votes decide on terms of the CIB, not on quorum.
 *
 * <p>Only the holder passes a vote on, and it stores that move before reporting it. So if two nodes
 * disagree about a vote, the entry with more moves is the current one.
 *
 * @param entries the votes by owner. A node without an entry holds its own vote, and may run a
 *     version without vote handover.
 */
public record Votes(ImmutableSortedMap<NodeName, Entry> entries) {

  /** Every node holds its own vote. */
  public static final Votes NONE = new Votes(ImmutableSortedMap.of());

  private static final Comparator<Entry> BY_AGE =
      Comparator.comparingLong(Entry::moves).thenComparing(Entry::holder);

  /**
   * One vote.
   *
   * @param moves how often the vote has changed its holder
   */
  public record Entry(long moves, NodeName holder) {}

  public Entry of(NodeName owner) {
    return entries.getOrDefault(owner, new Entry(0, owner));
  }

  /** The holder of a vote. If the holder was removed from the cluster, the owner holds the vote. */
  public NodeName holder(NodeName owner, Set<NodeName> all) {
    NodeName holder = of(owner).holder();
    return all.contains(holder) ? holder : owner;
  }

  /** The nodes whose votes the given nodes now hold. Spec: {@code HandoverNode!HeldBy}. */
  public ImmutableSortedSet<NodeName> heldBy(Set<NodeName> holders, Set<NodeName> all) {
    return ImmutableSortedSet.copyOf(
        Sets.filter(all, owner -> holders.contains(holder(owner, all))));
  }

  boolean anyAway(Set<NodeName> all) {
    return all.stream().anyMatch(owner -> !holder(owner, all).equals(owner));
  }

  /** Merges two tables; a vote's latest move wins. Spec: {@code HandoverNode!Merged}. */
  public Votes merged(Votes other) {
    TreeMap<NodeName, Entry> merged = new TreeMap<>(entries);
    other.entries.forEach(
        (owner, entry) -> merged.merge(owner, entry, (a, b) -> BY_AGE.compare(a, b) >= 0 ? a : b));
    return new Votes(ImmutableSortedMap.copyOfSorted(merged));
  }

  Votes moved(NodeName owner, NodeName to) {
    return merged(new Votes(ImmutableSortedMap.of(owner, new Entry(of(owner).moves() + 1, to))));
  }

  /** Adds an entry for this node's vote. A vote lent to a since removed node returns here. */
  Votes including(NodeName self, Set<NodeName> all) {
    return of(self).holder().equals(holder(self, all))
        ? merged(new Votes(ImmutableSortedMap.of(self, of(self))))
        : moved(self, self);
  }
}

package io.systole.protocol.nodes;

import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.ImmutableSortedSet;
import com.google.common.collect.Sets;
import io.systole.kernel.NodeName;
import io.systole.kernel.SortedCollections;
import java.util.Collection;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * The controller's knowledge of the other nodes, kept from round to round.
 *
 * @param since the number of the first epoch that this controller was a member of; 0 before
 * @param lastMember the number of the last epoch in which each node was a member. A fencing that
 *     was asked for before it proves nothing about what the node may have started since.
 * @param fencings the number of the last epoch in which a fencing of each node was asked for that
 *     has succeeded
 * @param awaited nodes whose controller was missed, while their time to confirm a join runs
 * @param givenUp nodes whose controller did not come back in time
 * @param fencingFailures how often in a row each node could not be fenced
 * @param recent how often the cluster has fenced each node lately, until that node has taken part
 *     in a round
 * @param admission of nodes that return during their fencing
 */
public record NodeTracker(
    long since,
    ImmutableSortedMap<NodeName, Long> lastMember,
    ImmutableSortedMap<NodeName, Long> fencings,
    ImmutableSortedSet<NodeName> awaited,
    ImmutableSortedSet<NodeName> givenUp,
    ImmutableSortedMap<NodeName, Integer> fencingFailures,
    ImmutableSortedMap<NodeName, Integer> recent,
    Admission admission) {

  /** Nothing is remembered. */
  public static final NodeTracker NONE =
      new NodeTracker(
          0,
          ImmutableSortedMap.of(),
          ImmutableSortedMap.of(),
          ImmutableSortedSet.of(),
          ImmutableSortedSet.of(),
          ImmutableSortedMap.of(),
          ImmutableSortedMap.of(),
          Admission.OPEN);

  /** Whether a success of a fencing that was asked for in the epoch {@code asOf} counts now. */
  public boolean counts(NodeName node, long asOf) {
    return asOf >= Math.max(since, lastMember.getOrDefault(node, 0L));
  }

  /** Whether the node was fenced since it was last a member. */
  public boolean isFenced(NodeName node) {
    Long asOf = fencings.get(node);
    return asOf != null && counts(node, asOf);
  }

  /** All nodes for which {@link #isFenced} holds. */
  public ImmutableSortedSet<NodeName> fencedNodes() {
    return SortedCollections.only(fencings.keySet(), this::isFenced);
  }

  /** These nodes take part in an epoch: what was counted against them before is over. */
  public NodeTracker members(long epoch, Collection<NodeName> members) {
    TreeMap<NodeName, Long> last = new TreeMap<>(lastMember);
    TreeMap<NodeName, Integer> failures = new TreeMap<>(fencingFailures);
    for (NodeName member : members) {
      last.put(member, epoch);
      failures.remove(member);
    }
    return new NodeTracker(
        since == 0 ? epoch : since,
        ImmutableSortedMap.copyOf(last),
        fencings,
        awaited,
        givenUp,
        ImmutableSortedMap.copyOf(failures),
        recent,
        admission.abandoned(members));
  }

  /** Whether the node's controller was missed, and has not confirmed a join since. */
  public boolean isMissing(NodeName node) {
    return awaited.contains(node) || givenUp.contains(node);
  }

  NodeTracker awaiting(NodeName node) {
    ImmutableSortedSet<NodeName> nodes =
        ImmutableSortedSet.<NodeName>naturalOrder().addAll(awaited).add(node).build();
    return new NodeTracker(
        since, lastMember, fencings, nodes, givenUp, fencingFailures, recent, admission);
  }

  NodeTracker givingUp(NodeName node) {
    ImmutableSortedSet<NodeName> one = ImmutableSortedSet.of(node);
    return new NodeTracker(
        since,
        lastMember,
        fencings,
        ImmutableSortedSet.copyOf(Sets.difference(awaited, one)),
        ImmutableSortedSet.copyOf(Sets.union(givenUp, one)),
        fencingFailures,
        recent,
        admission);
  }

  /** Only {@code missing} nodes can still be awaited or given up. */
  NodeTracker missingOnly(Predicate<NodeName> missing) {
    return new NodeTracker(
        since,
        lastMember,
        fencings,
        SortedCollections.only(awaited, missing),
        SortedCollections.only(givenUp, missing),
        fencingFailures,
        recent,
        admission);
  }

  NodeTracker fencingFailed(NodeName node) {
    TreeMap<NodeName, Integer> failures = new TreeMap<>(fencingFailures);
    failures.merge(node, 1, Integer::sum);
    return new NodeTracker(
        since,
        lastMember,
        fencings,
        awaited,
        givenUp,
        ImmutableSortedMap.copyOf(failures),
        recent,
        admission);
  }

  /** A fencing of the node that was asked for in the epoch {@code asOf} has succeeded. */
  public NodeTracker fenced(NodeName node, long asOf) {
    TreeMap<NodeName, Long> more = new TreeMap<>(fencings);
    more.merge(node, asOf, Math::max);
    TreeMap<NodeName, Integer> failures = new TreeMap<>(fencingFailures);
    failures.remove(node);
    return new NodeTracker(
        since,
        lastMember,
        ImmutableSortedMap.copyOf(more),
        awaited,
        givenUp,
        ImmutableSortedMap.copyOf(failures),
        recent,
        admission);
  }

  NodeTracker fencedLately(ImmutableSortedMap<NodeName, Integer> counts) {
    return new NodeTracker(
        since, lastMember, fencings, awaited, givenUp, fencingFailures, counts, admission);
  }

  NodeTracker with(Admission next) {
    return new NodeTracker(
        since, lastMember, fencings, awaited, givenUp, fencingFailures, recent, next);
  }

  NodeTracker withoutFailures(NodeName node) {
    return new NodeTracker(
        since,
        lastMember,
        fencings,
        awaited,
        givenUp,
        SortedCollections.without(fencingFailures, node),
        recent,
        admission);
  }
}

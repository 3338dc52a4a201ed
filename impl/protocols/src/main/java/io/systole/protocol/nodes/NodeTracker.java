package io.systole.protocol.nodes;

import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.ImmutableSortedSet;
import io.soabase.recordbuilder.core.RecordBuilder;
import io.systole.kernel.NodeName;
import io.systole.kernel.SortedCollections;
import java.util.Collection;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * The controller's knowledge of the other nodes, kept from round to round.
 *
 * @param since the number of the first epoch that this controller was a member of; 0 until then
 * @param lastMember the number of the last epoch in which each node was a member. A fencing that
 *     was requested earlier proves nothing about resources that the node has started since.
 * @param fencings by node, the number of the last epoch in which a successful fencing was requested
 * @param awaited nodes whose controller is missing, but still has time to come back and join
 * @param givenUp nodes whose controller did not come back in time
 * @param fencingFailures how often in a row each node could not be fenced
 * @param recent how often each node was fenced lately; reset when the node joins a round
 * @param admission which nodes may not join until their fencing has ended
 */
@RecordBuilder
public record NodeTracker(
    long since,
    ImmutableSortedMap<NodeName, Long> lastMember,
    ImmutableSortedMap<NodeName, Long> fencings,
    ImmutableSortedSet<NodeName> awaited,
    ImmutableSortedSet<NodeName> givenUp,
    ImmutableSortedMap<NodeName, Integer> fencingFailures,
    ImmutableSortedMap<NodeName, Integer> recent,
    JoinAdmission admission)
    implements NodeTrackerBuilder.With {

  public static final NodeTracker NONE =
      new NodeTracker(
          0,
          ImmutableSortedMap.of(),
          ImmutableSortedMap.of(),
          ImmutableSortedSet.of(),
          ImmutableSortedSet.of(),
          ImmutableSortedMap.of(),
          ImmutableSortedMap.of(),
          JoinAdmission.OPEN);

  /** Whether a fencing requested in epoch {@code asOf} still proves that the node is off. */
  public boolean counts(NodeName node, long asOf) {
    return asOf >= Math.max(since, lastMember.getOrDefault(node, 0L));
  }

  /** Whether the node was fenced since it was last a member. */
  public boolean isFenced(NodeName node) {
    Long asOf = fencings.get(node);
    return asOf != null && counts(node, asOf);
  }

  public ImmutableSortedSet<NodeName> fencedNodes() {
    return SortedCollections.only(fencings.keySet(), this::isFenced);
  }

  /** Records an epoch's members. They then count as not fenced, and as having no failed fencing. */
  public NodeTracker members(long epoch, Collection<NodeName> members) {
    TreeMap<NodeName, Long> last = new TreeMap<>(lastMember);
    TreeMap<NodeName, Integer> failures = new TreeMap<>(fencingFailures);
    for (NodeName member : members) {
      last.put(member, epoch);
      failures.remove(member);
    }
    return withSince(since == 0 ? epoch : since)
        .withLastMember(ImmutableSortedMap.copyOf(last))
        .withFencingFailures(ImmutableSortedMap.copyOf(failures))
        .withAdmission(admission.abandoned(members));
  }

  /** Whether the node's controller went missing, and has not confirmed a join since. */
  public boolean isMissing(NodeName node) {
    return awaited.contains(node) || givenUp.contains(node);
  }

  NodeTracker awaiting(NodeName node) {
    return withAwaited(SortedCollections.with(awaited, node));
  }

  NodeTracker givingUp(NodeName node) {
    return withAwaited(SortedCollections.without(awaited, node))
        .withGivenUp(SortedCollections.with(givenUp, node));
  }

  NodeTracker missingOnly(Predicate<NodeName> missing) {
    return withAwaited(SortedCollections.only(awaited, missing))
        .withGivenUp(SortedCollections.only(givenUp, missing));
  }

  NodeTracker fencingFailed(NodeName node) {
    return withFencingFailures(
        SortedCollections.with(fencingFailures, node, fencingFailures.getOrDefault(node, 0) + 1));
  }

  /** Records the success of a fencing that was requested in the epoch {@code asOf}. */
  public NodeTracker fenced(NodeName node, long asOf) {
    return withoutFailures(node)
        .withFencings(
            SortedCollections.with(
                fencings, node, Math.max(asOf, fencings.getOrDefault(node, asOf))));
  }

  NodeTracker withoutFailures(NodeName node) {
    return withFencingFailures(SortedCollections.without(fencingFailures, node));
  }
}

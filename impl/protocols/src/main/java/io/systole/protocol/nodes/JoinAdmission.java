package io.systole.protocol.nodes;

import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.ImmutableSortedSet;
import io.soabase.recordbuilder.core.RecordBuilder;
import io.systole.kernel.NodeName;
import io.systole.kernel.SortedCollections;
import java.util.Set;

/**
 * Decides which nodes the DC leaves out of a round, to prevent endless fencing.
 *
 * <p>Suppose a node joins while it is being fenced. The DC must ignore the fencing's success,
 * because the node may have started resources since. But the device still resets the node, so the
 * DC fences it again, and the cycle can repeat.
 *
 * <p>After this has happened once, the node may not join during a fencing. The DC does not bar
 * every target, because a broken fence device would then keep healthy nodes out.
 *
 * <p>Spec: {@code NodesNode}, and {@code Admission} for an unbounded number of faults.
 *
 * @param awaited maps each target to the epoch numbers of this controller's unanswered fencing
 *     requests. A target is removed when it becomes a member.
 * @param overtaken the nodes that have joined during a fencing that then succeeded
 * @param barred the nodes that are left out of this DC's round
 */
@RecordBuilder
public record JoinAdmission(
    ImmutableSortedMap<NodeName, ImmutableSortedSet<Long>> awaited,
    ImmutableSortedSet<NodeName> overtaken,
    ImmutableSortedSet<NodeName> barred)
    implements JoinAdmissionBuilder.With {

  static final JoinAdmission OPEN =
      new JoinAdmission(ImmutableSortedMap.of(), ImmutableSortedSet.of(), ImmutableSortedSet.of());

  public static final String REASON = "it joins when its fencing has ended";

  /** Notes an unanswered request to fence the target. Spec: {@code Admission!Requested}. */
  JoinAdmission requested(NodeName target, long epoch) {
    return awaiting(target, SortedCollections.with(requests(target), epoch));
  }

  JoinAdmission answered(NodeName target, long epoch) {
    return awaiting(target, SortedCollections.without(requests(target), epoch));
  }

  JoinAdmission abandoned(Iterable<NodeName> targets) {
    JoinAdmission rest = this;
    for (NodeName target : targets) {
      rest = rest.awaiting(target, ImmutableSortedSet.of());
    }
    return rest;
  }

  /** Notes a fencing that ended after its target rejoined. Spec: {@code Admission!Succeeded}. */
  JoinAdmission overtakenBy(NodeName target) {
    return withOvertaken(SortedCollections.with(overtaken, target));
  }

  /** Bars peers under fencing that once joined during a fencing. Spec: {@code Admission!Opened}. */
  JoinAdmission opened(Set<NodeName> peers) {
    return withBarred(
        SortedCollections.only(
            overtaken, node -> peers.contains(node) && awaited.containsKey(node)));
  }

  /** Whether a node left out of the round may now join. Spec: {@code Admission!Released}. */
  boolean anyReleased() {
    return !awaited.keySet().containsAll(barred);
  }

  private ImmutableSortedSet<Long> requests(NodeName target) {
    return awaited.getOrDefault(target, ImmutableSortedSet.of());
  }

  private JoinAdmission awaiting(NodeName target, ImmutableSortedSet<Long> epochs) {
    return withAwaited(
        epochs.isEmpty()
            ? SortedCollections.without(awaited, target)
            : SortedCollections.with(awaited, target, epochs));
  }
}

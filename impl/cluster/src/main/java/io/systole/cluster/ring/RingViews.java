package io.systole.cluster.ring;

import com.google.common.collect.ImmutableSortedSet;
import io.systole.kernel.NodeName;
import io.systole.kernel.View;
import io.systole.kernel.ViewId;
import java.util.function.Predicate;

/** Builds and numbers the views of a group in a ring. */
final class RingViews {

  /** How many view numbers are reserved for each ring. */
  static final long VIEWS_A_RING = 1L << 38;

  private static final long RINGS_PER_ERA = Long.MAX_VALUE / VIEWS_A_RING + 1;

  private RingViews() {}

  static ViewId id(RingId ring, long change) {
    return new ViewId(
        Long.remainderUnsigned(ring.sequence(), RINGS_PER_ERA) * VIEWS_A_RING + change,
        ring.creator(),
        Long.divideUnsigned(ring.sequence(), RINGS_PER_ERA));
  }

  static boolean isOf(ViewId id, RingId ring) {
    return id.equals(id(ring, id.number() % VIEWS_A_RING));
  }

  static View of(Ring ring, long change, Iterable<MemberProcess> members, QuorumState quorum) {
    ImmutableSortedSet.Builder<NodeName> nodes = ImmutableSortedSet.naturalOrder();
    for (MemberProcess member : members) {
      if (ring.nodes().contains(member.node())) {
        nodes.add(member.node());
      }
    }
    // With a quorum device's votes, a ring can be quorate with fewer nodes than the quorum.
    int needed =
        quorum.quorate() ? Math.min(quorum.quorum(), ring.nodes().size()) : quorum.quorum();
    return new View(id(ring.id(), change), ring.nodes(), nodes.build(), needed, quorum.quorate());
  }

  /**
   * Returns a copy of {@code view} without the {@code gone} nodes. The listener receives the copy
   * just before {@code view}. Otherwise the listener would miss that these nodes left and returned.
   */
  static View without(View view, ImmutableSortedSet<NodeName> gone, NodeName self) {
    Predicate<NodeName> stayed = node -> !gone.contains(node);
    ImmutableSortedSet<NodeName> nodes = kept(view.nodes(), stayed);
    long first = view.id().number() / VIEWS_A_RING * VIEWS_A_RING;
    return new View(
        new ViewId(first, self, view.id().era()),
        nodes,
        kept(view.members(), stayed),
        view.quorum(),
        view.quorate() && nodes.size() >= view.quorum());
  }

  static boolean sameBut(View one, View other) {
    return one.nodes().equals(other.nodes())
        && one.members().equals(other.members())
        && one.quorum() == other.quorum()
        && one.quorate() == other.quorate();
  }

  private static ImmutableSortedSet<NodeName> kept(
      ImmutableSortedSet<NodeName> nodes, Predicate<NodeName> stayed) {
    return nodes.stream()
        .filter(stayed)
        .collect(ImmutableSortedSet.toImmutableSortedSet(NodeName::compareTo));
  }
}

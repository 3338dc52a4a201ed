package io.systole.protocol.nodes;

import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.ImmutableSortedSet;
import io.soabase.recordbuilder.core.RecordBuilder;
import io.systole.kernel.Epoch;
import io.systole.kernel.NodeName;
import io.systole.kernel.SortedCollections;
import java.util.Optional;

/**
 * A complete round, as its DC sees it: the members, and the fencings that the DC has requested.
 *
 * @param quorate whether the view had quorum when the round was completed
 * @param members the nodes that take orders
 * @param fenced the nodes that were fenced in this round, and whose history was therefore erased
 * @param fencing the planned fencings that have not ended, by target
 * @param held whether planning waits for controllers that are being restarted
 */
@RecordBuilder
public record DcRound(
    Epoch epoch,
    boolean quorate,
    ImmutableSortedSet<NodeName> members,
    ImmutableSortedSet<NodeName> fenced,
    ImmutableSortedMap<NodeName, PlannedFencingInProgress> fencing,
    boolean held)
    implements DcRoundBuilder.With {

  public boolean isFencing(NodeName node) {
    return task(node, /* fences= */ true).isPresent();
  }

  /** The members that may receive a new order. */
  public ImmutableSortedSet<NodeName> working() {
    return SortedCollections.only(members, node -> !isFencing(node));
  }

  Optional<PlannedFencingInProgress> task(NodeName node, boolean fences) {
    return Optional.ofNullable(fencing.get(node)).filter(task -> task.fences() == fences);
  }

  DcRound with(ImmutableSortedMap<NodeName, PlannedFencingInProgress> tasks) {
    return withFencing(tasks);
  }

  DcRound down(NodeName node) {
    return withMembers(SortedCollections.without(members, node))
        .withFenced(SortedCollections.with(fenced, node));
  }

  DcRound released() {
    return withHeld(false);
  }
}

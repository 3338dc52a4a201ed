package io.systole.coordination.replica;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSortedSet;
import com.google.common.collect.Sets;
import io.systole.coordination.store.Applied;
import io.systole.coordination.wire.ReplicaWire.Hello;
import io.systole.coordination.wire.ReplicaWire.Listing;
import io.systole.coordination.wire.ReplicaWire.Round;
import io.systole.kernel.NodeName;
import io.systole.kernel.View;
import java.util.Optional;
import java.util.Set;
import org.pcollections.TreePMap;

/**
 * The state of a replica.
 *
 * @param inStep whether this process has been in a term
 * @param out the replicas that have ended or were fenced since they were last in the view
 * @param listing the nodes in the engine's configuration
 * @param view the engine's current view
 * @param round the progress of the current round
 * @param carried the results of this node's commands that are in the copy but not committed yet
 */
public record ReplicaState(
    StoreCopy copy,
    boolean inStep,
    ImmutableSortedSet<NodeName> out,
    Listing listing,
    Optional<View> view,
    Optional<ViewRound> round,
    TreePMap<Long, Applied> carried) {
  public static ReplicaState of(StoreCopy copy, Listing listing) {
    return new ReplicaState(
        copy,
        false,
        ImmutableSortedSet.of(),
        listing,
        Optional.empty(),
        Optional.empty(),
        TreePMap.empty());
  }

  public boolean isServing() {
    return round.isPresent() && round.get().phase() == ViewRound.Phase.SERVING;
  }

  /**
   * This replica's hello for a round. It reports a peer as ended or fenced only once the view lacks
   * that peer. Until such a view arrives, this replica may be the one that was excluded, and the
   * peer may have gone on without it. Spec: {@code StoreNode!Hello}.
   */
  public Hello hello(Round of) {
    return Hello.newBuilder()
        .setRound(of)
        .setPosition(copy.position())
        .setInStep(inStep)
        .addAllOut(Positions.names(Sets.difference(out, view.map(View::members).orElse(out))))
        .setListing(listing)
        .build();
  }

  /** Spec: {@code StoreNode!StandAside}. */
  ReplicaState withoutRound() {
    TreePMap<Long, Applied> results = carried;
    for (StoreEffect.Commit open :
        round.map(present -> present.uncommitted().values()).orElse(ImmutableList.of())) {
      results = results.plusAll(open.results());
    }
    return new ReplicaState(copy, inStep, out, listing, view, Optional.empty(), results);
  }

  ReplicaState with(ViewRound now) {
    boolean serving = now.phase() == ViewRound.Phase.SERVING;
    return new ReplicaState(copy, inStep || serving, out, listing, view, Optional.of(now), carried);
  }

  ReplicaState with(StoreCopy next, TreePMap<Long, Applied> results) {
    return new ReplicaState(next, inStep, out, listing, view, round, results);
  }

  ReplicaState with(Optional<View> next, Set<NodeName> ended) {
    return new ReplicaState(
        copy, inStep, ImmutableSortedSet.copyOf(ended), listing, next, round, carried);
  }

  ReplicaState with(Listing next) {
    return new ReplicaState(copy, inStep, out, next, view, round, carried);
  }
}

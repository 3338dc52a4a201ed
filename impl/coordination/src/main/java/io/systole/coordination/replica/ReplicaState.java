package io.systole.coordination.replica;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSortedSet;
import com.google.common.collect.Sets;
import io.systole.coordination.store.StoreCommandResult;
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
 * @param inStep whether the replica has served clients at any time since its process started
 * @param out the peers that have stopped or were fenced, and have not rejoined the view
 * @param listing the cluster's configured nodes, as in {@code corosync.conf}
 * @param carried the replies that this node's clients will get once their writes are committed
 */
public record ReplicaState(
    StoreCopy copy,
    boolean inStep,
    ImmutableSortedSet<NodeName> out,
    Listing listing,
    Optional<View> view,
    Optional<RoundProgress> round,
    TreePMap<Long, StoreCommandResult> carried) {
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
    return round.isPresent() && round.get().phase() == RoundProgress.Phase.SERVING;
  }

  /**
   * Builds this replica's hello for a store round. The hello lists the peers that were stopped or
   * fenced, as proof that they are not serving. A peer that is still in the view is not listed,
   * because the peer might be running after all. Spec: {@code StoreNode!Hello}.
   */
  public Hello hello(Round of) {
    return Hello.newBuilder()
        .setRound(of)
        .setPosition(copy.position())
        .setInStep(inStep)
        .addAllOut(
            LogPositionComparison.names(Sets.difference(out, view.map(View::members).orElse(out))))
        .setListing(listing)
        .build();
  }

  /**
   * Leaves the store round. The results of uncommitted commands are kept for a later commit. Spec:
   * {@code StoreNode!StandAside}.
   */
  ReplicaState withoutRound() {
    TreePMap<Long, StoreCommandResult> results = carried;
    for (StoreEffect.Commit open :
        round.map(present -> present.uncommitted().values()).orElse(ImmutableList.of())) {
      results = results.plusAll(open.results());
    }
    return new ReplicaState(copy, inStep, out, listing, view, Optional.empty(), results);
  }

  ReplicaState with(RoundProgress now) {
    boolean serving = now.phase() == RoundProgress.Phase.SERVING;
    return new ReplicaState(copy, inStep || serving, out, listing, view, Optional.of(now), carried);
  }

  ReplicaState with(StoreCopy next, TreePMap<Long, StoreCommandResult> results) {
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

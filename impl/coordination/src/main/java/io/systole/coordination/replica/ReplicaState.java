package io.systole.coordination.replica;

import com.google.common.collect.ImmutableList;
import io.systole.coordination.store.Applied;
import io.systole.coordination.wire.ReplicaWire.Hello;
import io.systole.coordination.wire.ReplicaWire.Round;
import io.systole.kernel.View;
import java.util.Optional;
import org.pcollections.TreePMap;

/**
 * All that a replica knows.
 *
 * @param inStep whether this process has been in a term
 * @param peerOut whether the other replica of two has lost its memory since it was last a member
 * @param view of the engine
 * @param round what has happened in the present round
 * @param carried the results of this node's commands that are in the copy and wait for a term
 */
public record ReplicaState(
    Copy copy,
    boolean inStep,
    boolean peerOut,
    Optional<View> view,
    Optional<ViewRound> round,
    TreePMap<Long, Applied> carried) {
  public static ReplicaState of(Copy copy) {
    return new ReplicaState(
        copy, false, false, Optional.empty(), Optional.empty(), TreePMap.empty());
  }

  public boolean isServing() {
    return round.isPresent() && round.get().phase() == ViewRound.Phase.SERVING;
  }

  /**
   * Whether the peer is out, and the engine has confirmed that this replica is still in the group.
   * Otherwise the peer may have seen it leave, and gone on.
   */
  public boolean outlivesPeer() {
    return peerOut && view.filter(present -> present.members().size() == 1).isPresent();
  }

  /** Spec: {@code StoreNode!Hello}. */
  public Hello hello(Round of) {
    return Hello.newBuilder().setRound(of).setPosition(copy.position()).setInStep(inStep).build();
  }

  /** Spec: {@code StoreNode!StandAside}. */
  ReplicaState withoutRound() {
    TreePMap<Long, Applied> results = carried;
    for (StoreEffect.Commit open :
        round.map(present -> present.uncommitted().values()).orElse(ImmutableList.of())) {
      results = results.plusAll(open.results());
    }
    return new ReplicaState(copy, inStep, peerOut, view, Optional.empty(), results);
  }

  ReplicaState with(ViewRound now) {
    boolean serving = now.phase() == ViewRound.Phase.SERVING;
    return new ReplicaState(copy, inStep || serving, peerOut, view, Optional.of(now), carried);
  }

  ReplicaState with(Copy next, TreePMap<Long, Applied> results) {
    return new ReplicaState(next, inStep, peerOut, view, round, results);
  }

  ReplicaState with(Optional<View> next, boolean out) {
    return new ReplicaState(copy, inStep, out, next, round, carried);
  }
}

package io.systole.coordination.replica;

import java.util.Optional;

/**
 * All that a replica knows.
 *
 * @param inStep whether this process has been in a term
 * @param peerOut whether the other replica of two has lost its memory since it was last a member
 * @param round what has happened in the present view
 */
public record ReplicaState(Copy copy, boolean inStep, boolean peerOut, Optional<ViewRound> round) {
  public static ReplicaState of(Copy copy) {
    return new ReplicaState(copy, false, false, Optional.empty());
  }

  public boolean isServing() {
    return round.filter(present -> present.phase() == ViewRound.Phase.SERVING).isPresent();
  }

  ReplicaState with(Copy next, ViewRound now) {
    return new ReplicaState(
        next, inStep || now.phase() == ViewRound.Phase.SERVING, peerOut, Optional.of(now));
  }

  ReplicaState with(ViewRound now) {
    return with(copy, now);
  }
}

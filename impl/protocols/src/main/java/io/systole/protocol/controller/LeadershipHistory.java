package io.systole.protocol.controller;

import io.systole.kernel.Epoch;
import io.systole.kernel.ViewId;
import io.systole.protocol.cib.Keepers;
import java.util.Optional;

/**
 * The state by which a controller decides whether its rounds may begin a term of the CIB ({@link
 * LeadershipRules}).
 *
 * @param inStep whether, since this controller was started, the CIB was made everybody's in a round
 *     that all nodes of the cluster took part in
 * @param ledIn the view of the replicas in which this node's replica has last taken changes of the
 *     configuration
 * @param forPart the last round of this DC, if it was ordered for a part of the cluster only
 * @param keepers of the last round of this DC, if it has named any
 * @param quorateOnce whether this controller has ever been in a quorate view
 * @param ledger the votes
 * @param listed the nodes of the cluster, if they have changed since this controller was started
 * @param failedIn the view of the replicas in which a synchronisation of this DC has last failed
 */
public record LeadershipHistory(
    boolean inStep,
    Optional<ViewId> ledIn,
    Optional<Epoch> forPart,
    Optional<Keepers> keepers,
    boolean quorateOnce,
    VoteLedger ledger,
    Optional<NodeList> listed,
    Optional<ViewId> failedIn) {

  /** Nothing is remembered. */
  public static final LeadershipHistory NONE =
      new LeadershipHistory(
          false,
          Optional.empty(),
          Optional.empty(),
          Optional.empty(),
          false,
          VoteLedger.of(Optional.of(Votes.NONE)),
          Optional.empty(),
          Optional.empty());

  /** Spec: LeadershipNode!AckHeard. */
  public LeadershipHistory acknowledged(boolean allTookPart) {
    return new LeadershipHistory(
        inStep || allTookPart, ledIn, forPart, keepers, quorateOnce, ledger, listed, failedIn);
  }

  /** The replica takes changes of the configuration in its view. */
  public LeadershipHistory leadingIn(ViewId replicas) {
    return new LeadershipHistory(
        inStep, Optional.of(replicas), forPart, keepers, quorateOnce, ledger, listed, failedIn);
  }

  LeadershipHistory ordered(Epoch round, Mandate mandate) {
    Optional<Epoch> part = mandate.obstacle().map(_ -> round);
    return new LeadershipHistory(
        inStep, ledIn, part, mandate.keepers(), quorateOnce, ledger, listed, failedIn);
  }

  LeadershipHistory seeing(boolean quorate) {
    return new LeadershipHistory(
        inStep, ledIn, forPart, keepers, quorateOnce || quorate, ledger, listed, failedIn);
  }

  LeadershipHistory with(VoteLedger next) {
    return new LeadershipHistory(
        inStep, ledIn, forPart, keepers, quorateOnce, next, listed, failedIn);
  }

  LeadershipHistory listing(NodeList next) {
    return new LeadershipHistory(
        inStep, ledIn, forPart, keepers, quorateOnce, ledger, Optional.of(next), failedIn);
  }

  LeadershipHistory failingIn(Optional<ViewId> replicas) {
    return new LeadershipHistory(
        inStep, ledIn, forPart, keepers, quorateOnce, ledger, listed, replicas);
  }
}

package io.systole.protocol.controller;

import io.systole.kernel.Epoch;
import io.systole.kernel.ViewId;
import io.systole.protocol.cib.Keepers;
import io.systole.protocol.cib.Obstacle;
import java.util.Optional;

/**
 * The state by which a controller decides whether its rounds may begin a term of the CIB ({@link
 * LeadershipRules}).
 *
 * @param part for rounds without a majority
 * @param ordered the last round that this node has ordered as the DC
 * @param quorateOnce whether this controller has ever been in a quorate view
 * @param ledger the votes
 * @param listed the nodes of the cluster, if they have changed since this controller was started
 * @param failedIn the view of the replicas in which a synchronisation of this DC has last failed
 */
public record LeadershipHistory(
    PartMemory part,
    Optional<Order> ordered,
    boolean quorateOnce,
    VoteLedger ledger,
    Optional<NodeList> listed,
    Optional<ViewId> failedIn) {

  /** Nothing is remembered. */
  public static final LeadershipHistory NONE =
      new LeadershipHistory(
          PartMemory.NONE,
          Optional.empty(),
          false,
          VoteLedger.of(Optional.of(Votes.NONE)),
          Optional.empty(),
          Optional.empty());

  /** A round, with the mandate that the replicas have received for it. */
  public record Order(Epoch round, Mandate mandate) {}

  /** Why this DC's last round has begun no term. */
  Optional<Obstacle> obstacle() {
    return ordered.flatMap(order -> order.mandate().obstacle());
  }

  /** The keepers of this DC's last round, if votes have decided it. */
  Optional<Keepers> keepers() {
    return ordered
        .flatMap(order -> order.mandate().keepers())
        .filter(keepers -> keepers.basis().isEmpty());
  }

  LeadershipHistory ordering(Epoch round, Mandate mandate) {
    return new LeadershipHistory(
        part, Optional.of(new Order(round, mandate)), quorateOnce, ledger, listed, failedIn);
  }

  LeadershipHistory seeing(boolean quorate) {
    return new LeadershipHistory(part, ordered, quorateOnce || quorate, ledger, listed, failedIn);
  }

  LeadershipHistory with(PartMemory next) {
    return new LeadershipHistory(next, ordered, quorateOnce, ledger, listed, failedIn);
  }

  LeadershipHistory with(VoteLedger next) {
    return new LeadershipHistory(part, ordered, quorateOnce, next, listed, failedIn);
  }

  LeadershipHistory listing(NodeList next) {
    return new LeadershipHistory(part, ordered, quorateOnce, ledger, Optional.of(next), failedIn);
  }

  LeadershipHistory failingIn(Optional<ViewId> replicas) {
    return new LeadershipHistory(part, ordered, quorateOnce, ledger, listed, replicas);
  }
}

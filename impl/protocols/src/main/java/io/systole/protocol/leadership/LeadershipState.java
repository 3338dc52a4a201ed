package io.systole.protocol.leadership;

import io.systole.kernel.Epoch;
import io.systole.kernel.NodeName;
import io.systole.kernel.ViewId;
import io.systole.protocol.cib.Keepers;
import io.systole.protocol.cib.Obstacle;
import java.util.Optional;
import java.util.Set;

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
public record LeadershipState(
    PartMemory part,
    Optional<Order> ordered,
    boolean quorateOnce,
    VoteLedger ledger,
    Optional<NodeList> listed,
    Optional<ViewId> failedIn) {

  /** Nothing is remembered. */
  public static final LeadershipState NONE =
      new LeadershipState(
          PartMemory.NONE,
          Optional.empty(),
          false,
          VoteLedger.of(Optional.of(Votes.NONE)),
          Optional.empty(),
          Optional.empty());

  /**
   * The state of a controller that has just started.
   *
   * @param stored the votes on stable storage; empty if they can't be read
   */
  public static LeadershipState initial(Optional<Votes> stored) {
    return NONE.with(VoteLedger.of(stored));
  }

  /** A round, with the mandate that the replicas have received for it. */
  public record Order(Epoch round, Mandate mandate) {}

  /** Why this DC's last round has begun no term. */
  public Optional<Obstacle> obstacle() {
    return ordered.flatMap(order -> order.mandate().obstacle());
  }

  /** Whether a fencing, a confirmation or an option can give this round another mandate. */
  public boolean isProvisional(Epoch round) {
    return ordered
        .filter(order -> order.round().equals(round) && order.mandate().isProvisional())
        .isPresent();
  }

  /** The keepers for the acknowledgement of this DC's last round, if votes have decided it. */
  public Optional<Keepers> keepers(Set<NodeName> members) {
    return ordered
        .filter(_ -> ledger.hasReportsOf(members))
        .flatMap(order -> order.mandate().keepers())
        .filter(keepers -> keepers.basis().isEmpty());
  }

  LeadershipState ordering(Epoch round, Mandate mandate) {
    return new LeadershipState(
        part, Optional.of(new Order(round, mandate)), quorateOnce, ledger, listed, failedIn);
  }

  LeadershipState seeing(boolean quorate) {
    return new LeadershipState(part, ordered, quorateOnce || quorate, ledger, listed, failedIn);
  }

  LeadershipState with(PartMemory next) {
    return new LeadershipState(next, ordered, quorateOnce, ledger, listed, failedIn);
  }

  LeadershipState with(VoteLedger next) {
    return new LeadershipState(part, ordered, quorateOnce, next, listed, failedIn);
  }

  LeadershipState listing(NodeList next) {
    return new LeadershipState(part, ordered, quorateOnce, ledger, Optional.of(next), failedIn);
  }

  LeadershipState failingIn(Optional<ViewId> replicas) {
    return new LeadershipState(part, ordered, quorateOnce, ledger, listed, replicas);
  }
}

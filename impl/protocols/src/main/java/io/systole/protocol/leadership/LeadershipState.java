package io.systole.protocol.leadership;

import io.soabase.recordbuilder.core.RecordBuilder;
import io.systole.kernel.Epoch;
import io.systole.kernel.NodeName;
import io.systole.kernel.ViewId;
import io.systole.protocol.cib.Keepers;
import io.systole.protocol.cib.ReasonForNoTerm;
import java.util.Optional;
import java.util.Set;

/**
 * The state of {@link Leadership}, which decides whether a round begins a term of the CIB.
 *
 * @param part the partition's history, which may justify a term without a majority
 * @param decided this node's last decision as DC on whether to begin a term
 * @param quorateOnce whether this controller has ever been in a view with quorum
 * @param ledger which node holds which vote; unrelated to the DC's ledger of operations
 * @param listed the cluster's updated list of nodes; empty while the list from startup applies
 * @param failedIn the view of the CIB managers in which this DC last failed to synchronize them
 */
@RecordBuilder
public record LeadershipState(
    PartitionHistory part,
    Optional<DecidedRound> decided,
    boolean quorateOnce,
    VoteState ledger,
    Optional<NodeList> listed,
    Optional<ViewId> failedIn)
    implements LeadershipStateBuilder.With {

  public static final LeadershipState NONE =
      new LeadershipState(
          PartitionHistory.NONE,
          Optional.empty(),
          false,
          VoteState.of(Optional.of(Votes.NONE)),
          Optional.empty(),
          Optional.empty());

  /**
   * The state of a controller that has just started.
   *
   * @param stored the votes on stable storage; empty if they can't be read
   */
  public static LeadershipState initial(Optional<Votes> stored) {
    return NONE.with(VoteState.of(stored));
  }

  /** The decision on a term that the DC has sent to the replicas in {@code round}. */
  public record DecidedRound(Epoch round, TermDecision decision) {}

  /** Why this DC's last round has begun no term. */
  public Optional<ReasonForNoTerm> obstacle() {
    return decided.flatMap(last -> last.decision().obstacle());
  }

  /** Whether the round's decision on a term can still change, for example by a fencing. */
  public boolean isProvisional(Epoch round) {
    return decided
        .filter(last -> last.round().equals(round) && last.decision().isProvisional())
        .isPresent();
  }

  /**
   * The replicas that store the last term's changes. Empty if the term has no majority, or if one
   * of the members does not support vote handover.
   */
  public Optional<Keepers> keepers(Set<NodeName> members) {
    return decided
        .filter(_ -> ledger.hasReportsOf(members))
        .flatMap(last -> last.decision().keepers())
        .filter(keepers -> keepers.basis().isEmpty());
  }

  LeadershipState deciding(Epoch round, TermDecision decision) {
    return withDecided(Optional.of(new DecidedRound(round, decision)));
  }

  LeadershipState seeing(boolean quorate) {
    return withQuorateOnce(quorateOnce || quorate);
  }

  LeadershipState with(PartitionHistory next) {
    return withPart(next);
  }

  LeadershipState with(VoteState next) {
    return withLedger(next);
  }

  LeadershipState listing(NodeList next) {
    return withListed(Optional.of(next));
  }
}

package io.systole.protocol.leadership;

import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.ImmutableSortedSet;
import com.google.common.collect.Maps;
import io.soabase.recordbuilder.core.RecordBuilder;
import io.systole.kernel.Epoch;
import io.systole.kernel.NodeName;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * A controller's state of the votes ({@link VoteHandover}).
 *
 * @param known the votes that may be reported
 * @param moves this node's own moves, until they are stored
 * @param storage the state of the stored votes
 * @param reports the last report of each member whose version counts votes
 * @param term the last round in which votes may move
 * @param leaving whether this node leaves as soon as its moves are stored and delivered
 */
@RecordBuilder
public record VoteState(
    Votes known,
    Optional<Votes> moves,
    Storage storage,
    ImmutableSortedMap<NodeName, VoteReport> reports,
    Optional<Term> term,
    boolean leaving)
    implements VoteStateBuilder.With {

  /**
   * The state of the votes on stable storage.
   *
   * @param kept the stored votes; empty if they could not be read. This node then does not know
   *     which votes it has given away, and counts none until all nodes have joined one round.
   * @param busy whether a write is under way, or has just failed
   */
  public record Storage(Optional<Votes> kept, boolean busy) {}

  /**
   * A term in which each of {@code keepers} has every acknowledged change.
   *
   * @param counted whether the DC has counted votes; an older version does not
   */
  public record Term(Epoch epoch, ImmutableSortedSet<NodeName> keepers, boolean counted) {}

  static VoteState of(Optional<Votes> stored) {
    return new VoteState(
        stored.orElse(Votes.NONE),
        Optional.empty(),
        new Storage(stored, false),
        ImmutableSortedMap.of(),
        Optional.empty(),
        false);
  }

  /** The votes as they are once this node's moves are stored. */
  Votes intended() {
    return moves.map(known::merged).orElse(known);
  }

  /** Whether all these nodes run a version that counts votes. */
  boolean hasReportsOf(Set<NodeName> nodes) {
    return reports.keySet().containsAll(nodes);
  }

  VoteReport report() {
    return new VoteReport(known, moves.isPresent() || storage.kept().isEmpty(), leaving);
  }

  ImmutableSortedSet<NodeName> reporting(Predicate<VoteReport> condition) {
    return ImmutableSortedSet.copyOf(Maps.filterValues(reports, condition::test).keySet());
  }

  VoteState knowing(Votes votes) {
    return withKnown(known.merged(votes));
  }

  VoteState withStorage(Optional<Votes> kept, boolean busy) {
    return withStorage(new Storage(kept, busy));
  }
}

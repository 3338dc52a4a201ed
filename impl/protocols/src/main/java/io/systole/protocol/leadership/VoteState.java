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
 * A controller's knowledge of who holds which vote ({@link VoteHandover}).
 *
 * @param known the holders of the votes, without this node's unstored handovers
 * @param moves the holders after this node's handovers, until those are on disk
 * @param reports the last report of each member whose version supports vote handover
 * @param term the latest term, if votes can be handed over in it
 * @param leaving whether this node leaves as soon as its handover is stored and reported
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
   *     which votes it has given away, so its votes do not count until a round includes all nodes.
   * @param busy whether a write is under way, or has just failed
   */
  public record Storage(Optional<Votes> kept, boolean busy) {}

  /**
   * A term in which each of {@code keepers} has every acknowledged change.
   *
   * @param counted whether the DC based the term on votes; an older version counts only nodes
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

  Votes intended() {
    return moves.map(known::merged).orElse(known);
  }

  /** Whether all these nodes have reported their votes, which older versions do not. */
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

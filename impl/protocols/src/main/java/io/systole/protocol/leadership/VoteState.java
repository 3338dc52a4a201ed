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
 * @param known the holder of each vote, not counting this node's unstored handover
 * @param moves the new holders, while this node's own handover is not yet on disk
 * @param reports the last report of each member that supports vote handover
 * @param term the latest term, if that term allows a handover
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
   * The state of this node's stored copy of the votes.
   *
   * @param kept the stored votes; empty if unreadable. The node might then have given votes away
   *     without knowing it. So its votes do not count until a round includes all nodes.
   * @param busy whether a write is under way, or has just failed
   */
  public record Storage(Optional<Votes> kept, boolean busy) {}

  /**
   * A term in which all keepers must store each change. A vote may be handed to any of these
   * keepers, because none can lack an acknowledged change.
   *
   * @param counted whether the DC took handed-over votes into account; older releases do not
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

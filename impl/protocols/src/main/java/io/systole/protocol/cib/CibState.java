package io.systole.protocol.cib;

import com.google.common.collect.ImmutableSortedMap;
import io.systole.cib.Cib;
import io.systole.cib.CibVersion;
import io.systole.cib.lineage.LinePosition;
import io.systole.cib.lineage.Lineage;
import io.systole.cib.lineage.StoredCib;
import io.systole.cib.lineage.Survivors;
import io.systole.kernel.Epoch;
import io.systole.kernel.NodeName;
import io.systole.kernel.OmittedIfEmpty;
import io.systole.kernel.View;
import java.util.Optional;

/**
 * One replica of the CIB.
 *
 * @param copy what it has
 * @param view who is there; empty while the engine is not
 * @param mode how far the view's members have come to one CIB
 * @param storage what is on stable storage
 * @param reports the configurations of this epoch that members have stored
 * @param proposals the changes of this node's clients that await their end, by request
 * @param order the round that this node's controller awaits the end of
 * @param keepers the replicas that count in the present round, if its DC has named them
 */
public record CibState(
    NodeName self,
    Copy copy,
    Optional<View> view,
    Mode mode,
    Storage storage,
    ImmutableSortedMap<NodeName, CibVersion> reports,
    ImmutableSortedMap<Long, Proposal> proposals,
    Optional<Epoch> order,
    @OmittedIfEmpty Optional<Keepers> keepers) {

  /** Most changes of one node that await their end. */
  public static final int MAX_PROPOSALS = 1024;

  /** A replica that was just started, with what is on its stable storage. */
  public static CibState initial(NodeName self, StoredCib stored) {
    Copy copy = new Copy(stored.cib(), false, stored.term(), stored.seen(), stored.lineage());
    return new CibState(
        self,
        copy,
        Optional.empty(),
        new Mode.Apart(),
        new Storage(copy.mark(), Optional.empty(), false),
        ImmutableSortedMap.of(),
        ImmutableSortedMap.of(),
        Optional.empty(),
        Optional.empty());
  }

  /**
   * A replica's copy of the CIB.
   *
   * @param live whether the status is in it
   * @param term the epoch in which the configuration was last changed or made everybody's
   * @param seen the greatest epoch that the replica has seen
   * @param lineage empty while the term and the CIB imply it
   */
  public record Copy(
      Cib cib, boolean live, Epoch term, Epoch seen, @OmittedIfEmpty Optional<Lineage> lineage) {

    /** Returns the mark that stable storage must reach for this copy to survive a crash. */
    public Mark mark() {
      return new Mark(new ConfigurationVersion(term, cib.version()), seen, lineage);
    }

    public CibSummary summary() {
      return new CibSummary(term, cib.version(), live, cib.digest());
    }

    /** The lineage, also if it is implied. */
    public Lineage descent() {
      return lineage.orElseGet(() -> Lineage.plain(LinePosition.of(term, cib)));
    }

    StoredCib stored() {
      return new StoredCib(cib, term, seen, lineage);
    }

    Copy promising(Epoch round) {
      return new Copy(cib, live, term, round, lineage);
    }

    /** This copy in a term of the epoch that it has seen. Spec: {@code HistoriesNode!Begun}. */
    public Copy begun(Optional<Survivors> survivors) {
      Lineage next = descent().begun(LinePosition.of(seen, cib), survivors);
      return new Copy(cib, live, seen, seen, next.unlessPlain(seen, cib));
    }

    /** This copy after a change. Spec: {@code HistoriesNode!Changed}. */
    public Copy with(Cib after) {
      boolean same = after.version().ofConfiguration().equals(cib.version().ofConfiguration());
      return new Copy(
          after,
          live,
          term,
          seen,
          same ? lineage : lineage.map(known -> known.changed(LinePosition.of(term, after))));
    }

    /** Whether a node sets this copy aside for another. Spec: {@code HistoriesNode!SetsAside}. */
    public boolean isDisplacedBy(Copy joined, NodeName node) {
      return joined.descent().displaces(node, descent())
          && !joined.cib.configurationDigest().equals(cib.configurationDigest());
    }
  }

  /** Where the members of the view are. */
  public sealed interface Mode {

    /** No round has been opened in this view. */
    record Apart() implements Mode {}

    /**
     * A round is under way, and no change is taken.
     *
     * @param source whose CIB is taken if none is better
     * @param quorate whether the coordinator acts for the whole cluster
     * @param said whether this replica has sent its summary
     * @param summaries of the members' CIBs
     */
    record Collecting(
        Epoch epoch,
        NodeName source,
        boolean quorate,
        boolean said,
        ImmutableSortedMap<NodeName, CibMessage.Summary> summaries)
        implements Mode {}

    /**
     * All members had one CIB, and take the same changes since.
     *
     * @param leads whether a quorum has promised this epoch, so that it is the CIB's term and the
     *     configuration may be changed
     */
    record Synchronised(Epoch epoch, boolean leads) implements Mode {}
  }

  /**
   * Summarises the state that stable storage must hold.
   *
   * @param seen the greatest epoch that the replica has promised to
   */
  public record Mark(
      ConfigurationVersion position, Epoch seen, @OmittedIfEmpty Optional<Lineage> lineage) {}

  /**
   * Stable storage.
   *
   * @param kept what is on it
   * @param underWay what is being written
   * @param failing whether the last attempt to write failed
   */
  public record Storage(Mark kept, Optional<Mark> underWay, boolean failing) {}

  /**
   * A change that a client of this node has asked for.
   *
   * @param applied the version of the configuration that has to be stored before the change is
   *     acknowledged; empty while the change has not come back in agreed order
   */
  public record Proposal(Optional<CibVersion> applied) {}

  /** Whether changes are taken. */
  public boolean synchronised() {
    return mode instanceof Mode.Synchronised;
  }

  /** Whether the last round has begun a term, in which the configuration can be changed. */
  public boolean hasTerm() {
    return mode instanceof Mode.Synchronised round && round.leads();
  }

  /** Whether a quorum has stored the term, so that no CIB of an earlier one can win a round. */
  public boolean isTermStored() {
    return hasTerm() && WriteQuorum.isReached(this, reports.keySet());
  }

  /** Whether the present round waits for this replica to store its promise. */
  public boolean owesPromise() {
    return mode instanceof Mode.Collecting collecting && !collecting.said();
  }

  CibState withCopy(Copy newCopy) {
    return new CibState(self, newCopy, view, mode, storage, reports, proposals, order, keepers);
  }

  CibState withMode(Mode newMode) {
    return new CibState(self, copy, view, newMode, storage, reports, proposals, order, keepers);
  }

  CibState withStorage(Storage newStorage) {
    return new CibState(self, copy, view, mode, newStorage, reports, proposals, order, keepers);
  }

  CibState withReports(ImmutableSortedMap<NodeName, CibVersion> newReports) {
    return new CibState(self, copy, view, mode, storage, newReports, proposals, order, keepers);
  }

  CibState withProposals(ImmutableSortedMap<Long, Proposal> newProposals) {
    return new CibState(self, copy, view, mode, storage, reports, newProposals, order, keepers);
  }

  CibState withOrder(Optional<Epoch> newOrder) {
    return new CibState(self, copy, view, mode, storage, reports, proposals, newOrder, keepers);
  }

  CibState withKeepers(Optional<Keepers> newKeepers) {
    return new CibState(self, copy, view, mode, storage, reports, proposals, order, newKeepers);
  }

  CibState inView(Optional<View> newView) {
    return new CibState(
        self,
        copy,
        newView,
        new Mode.Apart(),
        storage,
        ImmutableSortedMap.of(),
        ImmutableSortedMap.of(),
        Optional.empty(),
        Optional.empty());
  }
}

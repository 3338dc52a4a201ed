package io.systole.protocol.cib;

import com.google.common.collect.ImmutableSortedMap;
import io.soabase.recordbuilder.core.RecordBuilder;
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
 * The state of one replica of the CIB.
 *
 * @param view the current view; empty without a connection to the engine
 * @param mode how far the view's members have come in agreeing on one CIB
 * @param reports for each member, the configuration version that it has stored in this epoch
 * @param proposals the outstanding changes of this node's clients, by request number
 * @param order the epoch of the unfinished round that the local controller has requested, if any
 * @param keepers the replicas that count toward this round's quorum, if the DC has named them
 */
@RecordBuilder
public record CibState(
    NodeName self,
    Copy copy,
    Optional<View> view,
    Mode mode,
    Storage storage,
    ImmutableSortedMap<NodeName, CibVersion> reports,
    ImmutableSortedMap<Long, Proposal> proposals,
    Optional<Epoch> order,
    @OmittedIfEmpty Optional<Keepers> keepers)
    implements CibStateBuilder.With {

  /** The maximum number of changes of one node that can await their acknowledgment. */
  public static final int MAX_PROPOSALS = 1024;

  /** The state of a replica that has just started and has read its stable storage. */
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
   * @param live whether the CIB includes the status section
   * @param term the epoch in which the configuration was last changed or adopted by all replicas
   * @param seen the greatest epoch that the replica has seen
   * @param lineage the change history; empty if {@code descent()} can derive it from term and CIB
   */
  public record Copy(
      Cib cib, boolean live, Epoch term, Epoch seen, @OmittedIfEmpty Optional<Lineage> lineage) {

    /** Identifies this copy without its content, to check whether it is already on disk. */
    public Mark mark() {
      return new Mark(new ConfigurationVersion(term, cib.version()), seen, lineage);
    }

    public CibSummary summary() {
      return new CibSummary(term, cib.version(), live, cib.digest());
    }

    /** The configuration's lineage. If none is recorded, it is derived from term and CIB. */
    public Lineage descent() {
      return lineage.orElseGet(() -> Lineage.plain(LinePosition.of(term, cib)));
    }

    StoredCib stored() {
      return new StoredCib(cib, term, seen, lineage);
    }

    Copy promising(Epoch round) {
      return new Copy(cib, live, term, round, lineage);
    }

    /**
     * Returns this copy with a new term, the highest epoch seen. Spec: {@code HistoriesNode!Begun}.
     *
     * @param survivors the nodes that begin the term without a majority; empty if there is a
     *     majority
     */
    public Copy begun(Optional<Survivors> survivors) {
      Lineage next = descent().begun(LinePosition.of(seen, cib), survivors);
      return new Copy(cib, live, seen, seen, next.unlessPlain(seen, cib));
    }

    /** Replaces the CIB with its edited version. Spec: {@code HistoriesNode!Changed}. */
    public Copy with(Cib after) {
      boolean same = after.version().ofConfiguration().equals(cib.version().ofConfiguration());
      return new Copy(
          after,
          live,
          term,
          seen,
          same ? lineage : lineage.map(known -> known.changed(LinePosition.of(term, after))));
    }

    /**
     * Whether adopting {@code joined}, the copy that a round chose, would discard changes of this
     * copy. This copy must then be backed up. Spec: {@code HistoriesNode!SetsAside}.
     */
    public boolean isDisplacedBy(Copy joined, NodeName node) {
      return joined.descent().displaces(node, descent())
          && !joined.cib.configurationDigest().equals(cib.configurationDigest());
    }
  }

  /** How far the members of the view have come in agreeing on one CIB. */
  public sealed interface Mode {

    /** No round has been opened in this view. */
    record Apart() implements Mode {}

    /**
     * A round is under way, and the replica accepts no changes.
     *
     * @param source the preferred node; its CIB is adopted if it is among the best
     * @param quorate whether the DC acts for the whole cluster
     * @param said whether this replica has sent the summary of its CIB
     * @param summaries the summaries that have arrived from the members
     */
    record Collecting(
        Epoch epoch,
        NodeName source,
        boolean quorate,
        boolean said,
        ImmutableSortedMap<NodeName, CibMessage.Summary> summaries)
        implements Mode {}

    /**
     * All members have adopted the same CIB, and apply the same changes.
     *
     * @param leads whether a quorum has promised to refuse older epochs. If so, {@code epoch} is
     *     the CIB's term, and the configuration may be changed.
     */
    record Synchronised(Epoch epoch, boolean leads) implements Mode {}
  }

  /**
   * Identifies a copy of the CIB without its content, to track which copy is on the disk.
   *
   * @param seen the greatest epoch that the replica has accepted; it refuses older epochs
   */
  public record Mark(
      ConfigurationVersion position, Epoch seen, @OmittedIfEmpty Optional<Lineage> lineage) {}

  /**
   * The state of stable storage.
   *
   * @param kept the state that is stored
   * @param underWay the state that is being written
   * @param failing whether the last attempt to write failed
   */
  public record Storage(Mark kept, Optional<Mark> underWay, boolean failing) {}

  /**
   * A change that a client of this node has requested.
   *
   * @param applied the configuration's version after the change; empty until this replica has
   *     applied the change. The change is acknowledged when a quorum has stored this version.
   */
  public record Proposal(Optional<CibVersion> applied) {}

  /** Whether the replica accepts changes. */
  public boolean synchronised() {
    return mode instanceof Mode.Synchronised;
  }

  /** Whether the last round has begun a term, in which the configuration can be changed. */
  public boolean hasTerm() {
    return mode instanceof Mode.Synchronised round && round.leads();
  }

  /** Whether a quorum has stored a CIB of this term. An older term's CIB then can't win a round. */
  public boolean isTermStored() {
    return hasTerm() && WriteQuorum.isReached(this, reports.keySet());
  }

  /** Whether the current round still waits for this replica's reply, which carries its promise. */
  public boolean owesPromise() {
    return mode instanceof Mode.Collecting collecting && !collecting.said();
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

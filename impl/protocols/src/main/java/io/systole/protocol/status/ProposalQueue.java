package io.systole.protocol.status;

import com.google.common.collect.ImmutableList;
import io.systole.cib.Cib;
import io.systole.cib.CibVersion;
import io.systole.cib.edit.CibEdit;
import io.systole.kernel.Epoch;
import io.systole.kernel.NodeName;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The edits that this controller wants in the CIB, one proposal under way at a time so that they
 * are made in order.
 *
 * @param last the number of the last proposal
 * @param underWay what was proposed and not answered
 * @param waiting what comes after it
 * @param resting whether to wait a little, since the last proposal came at a bad time
 * @param reached the version of the CIB that has all that was accepted of the current round's DC
 */
public record ProposalQueue(
    long last,
    Optional<Batch> underWay,
    ImmutableList<Batch> waiting,
    boolean resting,
    CibVersion reached) {

  public static final ProposalQueue NONE =
      new ProposalQueue(0, Optional.empty(), ImmutableList.of(), false, new CibVersion(0, 0, 0));

  /** The purpose of a batch of edits. */
  public enum Purpose {
    /** Results of this node's operations. */
    RESULTS(false),
    /** Results that wait for further ones; see {@link ResultGathering}. */
    GATHERED(false),
    /** The whole history of this node, before it confirms. */
    HISTORY(false),
    /** Nodes that are new in the configuration; refused without quorum. */
    CONFIGURATION(true),
    /** The node states after a complete round. */
    STATES(true),
    /**
     * The expected state of a leaving node, which is written before the node is ordered to leave.
     */
    SHUTDOWN(true),
    /** The ledger of operations. No plan waits for it, since the DC has the newest entries. */
    LEDGER(true),
    /** Other status entries that the DC keeps up to date. */
    UPKEEP(true);

    private final boolean ofDc;

    Purpose(boolean ofDc) {
      this.ofDc = ofDc;
    }

    /** Whether only the DC of the round may want this. */
    public boolean isOfDc() {
      return ofDc;
    }

    /** Whether the next plan has to see this. */
    boolean precedesPlan() {
      return ofDc && this != LEDGER;
    }
  }

  /**
   * Edits that are made all or none.
   *
   * @param round in which they were wanted
   * @param subject the node that they are about, the kind of gathered results, or empty
   */
  public record Batch(Purpose purpose, Epoch round, String subject, ImmutableList<CibEdit> edits) {

    Batch with(ImmutableList<CibEdit> others) {
      return new Batch(purpose, round, subject, others);
    }

    /** The epoch that the replicas check. */
    public Optional<Epoch> epoch() {
      return purpose.isOfDc() ? Optional.of(round) : Optional.empty();
    }
  }

  /** Whether a CIB has all accepted edits that the next plan has to see. */
  public boolean isAcceptedIn(Cib cib) {
    return cib.version().compareTo(reached) >= 0;
  }

  /** Whether a CIB has all edits that the next plan has to see. */
  public boolean isSettledIn(Cib cib) {
    return underWay.filter(batch -> batch.purpose().precedesPlan()).isEmpty()
        && waiting.stream().noneMatch(batch -> batch.purpose().precedesPlan())
        && isAcceptedIn(cib);
  }

  /** Whether upkeep of the DC, such as the duties of its plan, is not in the CIB yet. */
  public boolean holdsUpkeep() {
    return Stream.concat(underWay.stream(), waiting.stream())
        .anyMatch(batch -> batch.purpose() == Purpose.UPKEEP);
  }

  /** Whether the history waits on which the confirmation of a round depends. */
  boolean holdsHistoryOf(Epoch round) {
    return waiting.stream()
        .anyMatch(batch -> batch.purpose() == Purpose.HISTORY && batch.round().equals(round));
  }

  /** Whether the edit that lets a node go is not in the CIB yet. */
  boolean holdsShutdownOf(NodeName node) {
    return Stream.concat(underWay.stream(), waiting.stream())
        .anyMatch(
            batch -> batch.purpose() == Purpose.SHUTDOWN && batch.subject().equals(node.value()));
  }

  /** The ledger overtakes gathered results. They are not in it yet, and may go on waiting. */
  ProposalQueue plus(Batch batch) {
    if (batch.purpose() == Purpose.LEDGER
        && waiting.stream().allMatch(ResultGathering::isGathered)) {
      return again(batch);
    }
    return waiting(ImmutableList.<Batch>builder().addAll(waiting).add(batch).build());
  }

  ProposalQueue waiting(ImmutableList<Batch> newWaiting) {
    return new ProposalQueue(last, underWay, newWaiting, resting, reached);
  }

  ProposalQueue propose(Batch batch, ImmutableList<Batch> rest) {
    return new ProposalQueue(last + 1, Optional.of(batch), rest, resting, reached);
  }

  ProposalQueue answered() {
    return new ProposalQueue(last, Optional.empty(), waiting, resting, reached);
  }

  ProposalQueue again(Batch batch) {
    return waiting(ImmutableList.<Batch>builder().add(batch).addAll(waiting).build());
  }

  ProposalQueue resting(boolean newResting) {
    return new ProposalQueue(last, underWay, waiting, newResting, reached);
  }

  ProposalQueue reaching(CibVersion version) {
    return new ProposalQueue(last, underWay, waiting, resting, version);
  }
}

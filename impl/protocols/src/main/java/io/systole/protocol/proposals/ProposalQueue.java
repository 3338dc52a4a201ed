package io.systole.protocol.proposals;

import com.google.common.collect.ImmutableList;
import io.systole.cib.Cib;
import io.systole.cib.CibVersion;
import io.systole.cib.edit.CibEdit;
import io.systole.kernel.Epoch;
import io.systole.kernel.NodeName;
import io.systole.protocol.status.EditPurpose;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The edits that this controller wants to make in the CIB. It proposes one batch of edits at a time
 * to the CIB manager, which keeps the edits in sequence.
 *
 * @param last the number of the last proposal
 * @param underWay the batch that was proposed and not answered
 * @param resting whether the queue pauses after a refusal
 * @param reached the CIB version that includes all accepted edits that the next plan must see
 */
public record ProposalQueue(
    long last,
    Optional<Batch> underWay,
    ImmutableList<Batch> waiting,
    boolean resting,
    CibVersion reached) {

  public static final ProposalQueue NONE =
      new ProposalQueue(0, Optional.empty(), ImmutableList.of(), false, new CibVersion(0, 0, 0));

  /**
   * A list of edits that the CIB manager applies atomically.
   *
   * @param round the epoch in which the edits were requested
   * @param subject a label for finding the batch in the queue: a node's name, a kind of order such
   *     as {@code PROBE}, or the empty string
   */
  public record Batch(
      EditPurpose purpose, Epoch round, String subject, ImmutableList<CibEdit> edits) {

    Batch with(ImmutableList<CibEdit> others) {
      return new Batch(purpose, round, subject, others);
    }

    /**
     * The DC's epoch, so that replicas can refuse a replaced DC. Empty for a member's own edits.
     */
    public Optional<Epoch> epoch() {
      return purpose.isOfDc() ? Optional.of(round) : Optional.empty();
    }
  }

  /** Whether {@code cib} already contains the DC's edits that the CIB manager has accepted. */
  public boolean isAcceptedIn(Cib cib) {
    return cib.version().compareTo(reached) >= 0;
  }

  /** Whether all edits that the next plan has to see have been accepted and are in this CIB. */
  public boolean isSettledIn(Cib cib) {
    return underWay.filter(batch -> batch.purpose().precedesPlan()).isEmpty()
        && waiting.stream().noneMatch(batch -> batch.purpose().precedesPlan())
        && isAcceptedIn(cib);
  }

  /** Whether a routine status edit of the DC, such as a node attribute, is not yet accepted. */
  public boolean holdsUpkeep() {
    return Stream.concat(underWay.stream(), waiting.stream())
        .anyMatch(batch -> batch.purpose() == EditPurpose.UPKEEP);
  }

  /** Whether the queue still holds the history that this node must write to join the round. */
  public boolean holdsHistoryOf(Epoch round) {
    return waiting.stream()
        .anyMatch(batch -> batch.purpose() == EditPurpose.HISTORY && batch.round().equals(round));
  }

  /** Whether the edit that allows the node to leave is queued or proposed, but not yet accepted. */
  public boolean holdsShutdownOf(NodeName node) {
    return Stream.concat(underWay.stream(), waiting.stream())
        .anyMatch(batch ->
            batch.purpose() == EditPurpose.SHUTDOWN && batch.subject().equals(node.value()));
  }

  /** Queues a batch. A ledger write overtakes results that are only held back for batching. */
  ProposalQueue plus(Batch batch) {
    if (batch.purpose() == EditPurpose.LEDGER
        && waiting.stream().allMatch(ResultBatching::isGathered)) {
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

package io.systole.protocol.proposals;

import com.google.common.collect.ImmutableList;
import io.systole.cib.CibVersion;
import io.systole.cib.edit.CibEdit;
import io.systole.kernel.Epoch;
import io.systole.protocol.operations.OutstandingResults;
import java.util.Optional;

/** The inputs of {@link Proposals}. */
public sealed interface ProposalsEvent {

  record EditsWanted(ProposalQueue.Batch batch) implements ProposalsEvent {}

  /**
   * This node's executor has reported results, which have to be written to the CIB.
   *
   * @param further the results still to come, which may share this write; empty to write at once
   */
  record ResultsWanted(
      Epoch round, ImmutableList<CibEdit> edits, Optional<OutstandingResults> further)
      implements ProposalsEvent {}

  /** Drop this node's waiting results, because its whole history is about to be proposed. */
  record ResultsOutdated() implements ProposalsEvent {}

  /** This node's id in the CIB has changed from {@code old} to {@code id}. */
  record IdChanged(String old, String id) implements ProposalsEvent {}

  record SteppedDown() implements ProposalsEvent {}

  record GatheringPassed() implements ProposalsEvent {}

  /**
   * The controller has handled an event, so waiting edits may be proposed.
   *
   * @param ready whether the CIB manager accepts changes
   */
  record FlushDue(boolean ready) implements ProposalsEvent {}

  record EditsAccepted(long number, CibVersion version, Epoch seen) implements ProposalsEvent {}

  /** The CIB manager has refused a proposal. The flag is true if a retry might succeed. */
  record EditsRefused(long number, boolean again, Epoch seen) implements ProposalsEvent {}

  /** The queue's pause is over: the retry timer has expired, or the CIB manager is ready again. */
  record Rested() implements ProposalsEvent {}

  /** The CIB manager is gone, so the pending proposal gets no answer. */
  record CibLost(Epoch seen) implements ProposalsEvent {}
}

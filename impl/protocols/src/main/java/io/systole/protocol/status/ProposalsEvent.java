package io.systole.protocol.status;

import com.google.common.collect.ImmutableList;
import io.systole.cib.CibVersion;
import io.systole.cib.edit.CibEdit;
import io.systole.kernel.Epoch;
import io.systole.protocol.operations.Company;
import java.util.Optional;

/** The inputs of {@link Proposals}. */
public sealed interface ProposalsEvent {

  record EditsWanted(ProposalQueue.Batch batch) implements ProposalsEvent {}

  /**
   * This node's executor has results.
   *
   * @param company present if they may wait for further ones
   */
  record ResultsWanted(Epoch round, ImmutableList<CibEdit> edits, Optional<Company> company)
      implements ProposalsEvent {}

  /** This node's whole history follows in place of its waiting results. */
  record ResultsOutdated() implements ProposalsEvent {}

  /** The CIB knows this node by another id. */
  record IdChanged(String old, String id) implements ProposalsEvent {}

  record OfficeLeft() implements ProposalsEvent {}

  record GatheringPassed() implements ProposalsEvent {}

  /**
   * An event is over.
   *
   * @param ready whether the CIB manager takes changes
   */
  record FlushDue(boolean ready) implements ProposalsEvent {}

  record EditsAccepted(long number, CibVersion version, Epoch seen) implements ProposalsEvent {}

  /**
   * A proposal is not in the CIB.
   *
   * @param again whether the same edits may be accepted later
   */
  record EditsRefused(long number, boolean again, Epoch seen) implements ProposalsEvent {}

  /** The pause after a refusal has ended, or the CIB manager accepts changes again. */
  record Rested() implements ProposalsEvent {}

  /** The CIB manager is gone, and with it the answer. */
  record CibLost(Epoch seen) implements ProposalsEvent {}
}

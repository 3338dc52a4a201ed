package io.systole.protocol.proposals;

import com.google.common.collect.ImmutableList;
import io.systole.cib.edit.CibEdit;
import io.systole.kernel.Epoch;
import io.systole.protocol.operations.Order;
import io.systole.protocol.status.EditPurpose;
import java.time.Duration;
import java.util.Optional;

/** The outputs of {@link Proposals}. */
public sealed interface ProposalsEffect {

  record Propose(long number, Optional<Epoch> epoch, ImmutableList<CibEdit> edits)
      implements ProposalsEffect {}

  /** Report that the CIB has accepted a batch of edits that was requested in the current round. */
  record ReportWritten(EditPurpose purpose, Epoch round, String subject)
      implements ProposalsEffect {}

  /** The full queue has dropped results. Ask the executor for its whole history instead. */
  record AskHistory() implements ProposalsEffect {}

  record StartRetry() implements ProposalsEffect {}

  record StartGathering(Order.Kind kind, Duration after) implements ProposalsEffect {}

  /** Cancel all timers that delay results in order to batch them. */
  record CancelGathering() implements ProposalsEffect {}
}

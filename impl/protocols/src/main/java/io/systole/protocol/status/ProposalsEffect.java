package io.systole.protocol.status;

import com.google.common.collect.ImmutableList;
import io.systole.cib.edit.CibEdit;
import io.systole.kernel.Epoch;
import io.systole.protocol.operations.Order;
import java.time.Duration;
import java.util.Optional;

/** The outputs of {@link Proposals}. */
public sealed interface ProposalsEffect {

  record Propose(long number, Optional<Epoch> epoch, ImmutableList<CibEdit> edits)
      implements ProposalsEffect {}

  /** The CIB has edits of the present round. */
  record ReportWritten(ProposalQueue.Purpose purpose, Epoch round, String subject)
      implements ProposalsEffect {}

  /** Too many edits wait. The whole history replaces them. */
  record AskHistory() implements ProposalsEffect {}

  record StartRetry() implements ProposalsEffect {}

  record StartGathering(Order.Kind kind, Duration after) implements ProposalsEffect {}

  /** Cancel the timers of all kinds. */
  record CancelGathering() implements ProposalsEffect {}
}

package io.systole.protocol.operations;

import com.google.common.collect.ImmutableList;
import io.systole.cib.graph.TransitionKey;
import io.systole.cib.history.ClaimSection;
import io.systole.cib.history.LedgerEntry;
import io.systole.cib.history.RefusedOrder;
import io.systole.kernel.NodeName;

/** The commands of the ledger. */
public sealed interface LedgerEffect {
  /** Replace the ledger's entries in the CIB; {@link LedgerEvent.LedgerWritten} follows. */
  record WriteLedger(ImmutableList<LedgerEntry> entries, ClaimSection.Update claims)
      implements LedgerEffect {}

  record ReportRefusal(RefusedOrder order) implements LedgerEffect {}

  /** Plan again: a claim has remained although the plan expected it to end. */
  record ReportOpenClaim() implements LedgerEffect {}

  /** Send the order to its performer: the node whose executor runs the operation. */
  record SendOrder(LedgerEntry intent) implements LedgerEffect {}

  record StartDeadline(LedgerEntry intent) implements LedgerEffect {}

  record CancelDeadline(TransitionKey key) implements LedgerEffect {}

  /** Begin a new round, so that this member's executor reports its running operations. */
  record AskExecutor(NodeName performer) implements LedgerEffect {}

  record ReportEnd(LedgerEntry intent, LedgerEntryOutcome ending) implements LedgerEffect {}
}

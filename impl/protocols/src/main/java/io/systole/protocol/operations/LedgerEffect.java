package io.systole.protocol.operations;

import com.google.common.collect.ImmutableList;
import io.systole.cib.graph.TransitionKey;
import io.systole.cib.history.ClaimSection;
import io.systole.cib.history.LedgerEntry;
import io.systole.cib.history.RefusedOrder;
import io.systole.kernel.NodeName;

/** The commands of the ledger. */
public sealed interface LedgerEffect {
  /** Make these the entries in the CIB; {@link LedgerEvent.LedgerWritten} follows. */
  record WriteLedger(ImmutableList<LedgerEntry> entries, ClaimSection.Update claims)
      implements LedgerEffect {}

  /** Log that an order of the plan is refused. */
  record ReportRefusal(RefusedOrder order) implements LedgerEffect {}

  /** Plan anew: the plan takes a node for empty on which a claim stays. */
  record ReportOpenClaim() implements LedgerEffect {}

  /** Send the order to its performer. */
  record SendOrder(LedgerEntry intent) implements LedgerEffect {}

  record StartDeadline(LedgerEntry intent) implements LedgerEffect {}

  record CancelDeadline(TransitionKey key) implements LedgerEffect {}

  /** Have the executor of this node report what it runs, under a new epoch. */
  record AskExecutor(NodeName performer) implements LedgerEffect {}

  /** Pass the end of an operation on to the plan. */
  record ReportEnd(LedgerEntry intent, Ending ending) implements LedgerEffect {}
}

package io.systole.scheduler.ordering;

import io.systole.cib.history.Duty;
import io.systole.cib.history.LedgerEntry;
import io.systole.kernel.NodeName;
import io.systole.scheduler.actions.Action;
import java.util.List;

/** An action for which the DC sends no order: it only waits, changes the ledger or plans again. */
public sealed interface LedgerStep {

  /** An operation that has begun. The action ends when its entry does. */
  record Begun(LedgerEntry entry) implements LedgerStep {}

  /** The DC plans anew. */
  record Replan(NodeName node) implements LedgerStep {}

  /** The ledger drops the given entries, and the entries of the given actions. */
  record Release(List<LedgerEntry> entries, List<Action> orderings) implements LedgerStep {}

  /** The DC stores these duties in an {@code OWE} action. A {@code DISCHARGE} removes them. */
  record OfDuties(List<Duty> duties) implements LedgerStep {}

  /** The action ends when all its inputs have ended. */
  record Point() implements LedgerStep {}
}

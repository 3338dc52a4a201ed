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

  /** Makes the DC plan again. The node only fills {@code on_node} in the graph's XML. */
  record Replan(NodeName node) implements LedgerStep {}

  /** Drops ledger entries: the listed ones, and those of the actions in {@code orderings}. */
  record Release(List<LedgerEntry> entries, List<Action> orderings) implements LedgerStep {}

  /** Duties that an {@code OWE} action stores, or that a {@code DISCHARGE} action removes. */
  record OfDuties(List<Duty> duties) implements LedgerStep {}

  /** A step that does nothing itself. Other actions wait for it instead of for all its inputs. */
  record Point() implements LedgerStep {}
}

package io.systole.scheduler.ordering;

import io.systole.cib.history.Duty;
import io.systole.cib.history.Intent;
import io.systole.kernel.NodeName;
import io.systole.scheduler.actions.Action;
import java.util.List;

/** The DC sends no order for such an action. It waits, changes the ledger or plans anew. */
public sealed interface LedgerStep {

  /** An operation that has begun. The action ends when its entry does. */
  record Begun(Intent entry) implements LedgerStep {}

  /** The DC plans anew. */
  record Replan(NodeName node) implements LedgerStep {}

  /** The ledger forgets these entries, and those of these orders. */
  record Release(List<Intent> entries, List<Action> orderings) implements LedgerStep {}

  /** The DC stores or removes these duties. The action's task says which. */
  record OfDuties(List<Duty> duties) implements LedgerStep {}

  /** The action ends when all its inputs have ended. */
  record Point() implements LedgerStep {}
}

package io.systole.scheduler.ordering;

import io.systole.cib.history.Duty;
import io.systole.cib.history.Intent;
import io.systole.kernel.NodeName;
import io.systole.scheduler.actions.Action;
import java.util.List;

/** What an action of a live plan means for the ledger, if no node receives an order for it. */
public sealed interface LedgerStep {

  /** An operation that has begun. The action ends when its entry does. */
  record Begun(Intent entry) implements LedgerStep {}

  /** The DC plans anew. */
  record Replan(NodeName node) implements LedgerStep {}

  /** The ledger forgets these entries, and those of these orders. */
  record Release(List<Intent> entries, List<Action> orders) implements LedgerStep {}

  /** The stored duties are replaced or removed, as the action's task has it. */
  record OfDuties(List<Duty> duties) implements LedgerStep {}

  /** Stands for all that it waits for. */
  record Point() implements LedgerStep {}
}

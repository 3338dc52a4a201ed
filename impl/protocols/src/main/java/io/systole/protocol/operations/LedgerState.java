package io.systole.protocol.operations;

import static com.google.common.collect.ImmutableList.toImmutableList;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Sets;
import io.systole.cib.graph.TransitionKey;
import io.systole.cib.history.Intent;
import java.util.Optional;
import org.pcollections.TreePMap;

/**
 * A DC's ledger.
 *
 * @param open whether this node is the DC and has taken the ledger over
 * @param entries the admitted operations, until they end or are released
 * @param waiting the orders that the present plan wants and that are not admitted yet
 * @param writes how far the entries are in the CIB
 * @param settledFor the limits of the last dispatch, if nothing has changed since
 */
public record LedgerState(
    boolean open,
    TreePMap<TransitionKey, Intent> entries,
    WaitingOrders waiting,
    Writes writes,
    Optional<ActionLimits> settledFor) {

  public static final LedgerState CLOSED =
      new LedgerState(
          false,
          TreePMap.empty(),
          WaitingOrders.NONE,
          Writes.done(ImmutableList.of()),
          Optional.empty());

  /**
   * The copy of the ledger in the CIB.
   *
   * @param last the entries of the last write
   * @param underWay whether that write is not confirmed yet
   * @param unsent the entries whose orders wait for that confirmation
   */
  public record Writes(
      ImmutableList<Intent> last, boolean underWay, ImmutableSet<TransitionKey> unsent) {
    static Writes done(ImmutableList<Intent> entries) {
      return new Writes(entries, false, ImmutableSet.of());
    }
  }

  /** The entry of an order that was sent and has not ended. */
  public Optional<Intent> underWay(TransitionKey key) {
    return Optional.ofNullable(entries.get(key))
        .filter(intent -> intent.isOpen() && !writes.unsent.contains(key));
  }

  /** The entries of all orders that were sent and have not ended. */
  public ImmutableList<Intent> underWay() {
    return entries.values().stream()
        .filter(intent -> intent.isOpen() && !writes.unsent.contains(intent.key()))
        .collect(toImmutableList());
  }

  /** The entries that belong into the CIB. */
  ImmutableList<Intent> recordable() {
    return entries.values().stream()
        .filter(intent -> intent.call().hasEffect())
        .collect(toImmutableList());
  }

  LedgerState with(Intent intent) {
    return new LedgerState(
        open, entries.plus(intent.key(), intent), waiting, writes, Optional.empty());
  }

  LedgerState with(WaitingOrders next) {
    return new LedgerState(open, entries, next, writes, Optional.empty());
  }

  LedgerState with(Writes next) {
    return new LedgerState(open, entries, waiting, next, Optional.empty());
  }

  LedgerState without(TransitionKey key) {
    Writes rest =
        writes.unsent.contains(key)
            ? new Writes(
                writes.last,
                writes.underWay,
                Sets.difference(writes.unsent, ImmutableSet.of(key)).immutableCopy())
            : writes;
    return new LedgerState(open, entries.minus(key), waiting, rest, Optional.empty());
  }

  LedgerState settled(ActionLimits limits) {
    return new LedgerState(open, entries, waiting, writes, Optional.of(limits));
  }
}

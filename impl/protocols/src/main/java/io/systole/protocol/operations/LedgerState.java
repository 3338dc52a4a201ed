package io.systole.protocol.operations;

import static com.google.common.collect.ImmutableList.toImmutableList;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.ImmutableSortedSet;
import com.google.common.collect.Sets;
import io.systole.cib.graph.TransitionKey;
import io.systole.cib.history.LedgerEntry;
import io.systole.cib.history.RefusedOrder;
import io.systole.kernel.NodeName;
import java.util.Optional;
import org.pcollections.TreePMap;

/**
 * A DC's ledger.
 *
 * @param open whether this node is the DC and has taken the ledger over
 * @param entries the admitted operations. Some stay after their end, until follow-up steps are done
 * @param foreign the operations that an executor has reported, but that the CIB's ledger lacked.
 *     Their results end no claim: another unrecorded operation might have restarted the resource
 * @param waiting the orders that the current plan wants and that are not admitted yet
 * @param holdings the claims
 * @param refusals the waiting orders that the claims forbid
 * @param writes the state of the ledger's copy in the CIB
 * @param settledFor the operation limits under which orders were last admitted; empty if the ledger
 *     has changed since
 */
public record LedgerState(
    boolean open,
    TreePMap<TransitionKey, LedgerEntry> entries,
    ImmutableSortedSet<TransitionKey> foreign,
    WaitingOrders waiting,
    ClaimTracker holdings,
    Refusals refusals,
    Writes writes,
    Optional<OrderAdmissionLimits> settledFor) {

  public static final LedgerState CLOSED =
      new LedgerState(
          false,
          TreePMap.empty(),
          ImmutableSortedSet.of(),
          WaitingOrders.NONE,
          ClaimTracker.NONE,
          new Refusals(ImmutableList.of(), 0),
          new Writes(ImmutableList.of(), Claims.NONE, ImmutableList.of(), false, ImmutableSet.of()),
          Optional.empty());

  /**
   * The orders that the ledger has refused.
   *
   * @param orders the orders that were refused when the waiting orders were last checked
   * @param count how many orders were refused since the cluster has started
   */
  public record Refusals(ImmutableList<RefusedOrder> orders, long count) {}

  /**
   * The version of the ledger that the DC last sent to the CIB.
   *
   * @param last the ledger entries in that version
   * @param underWay whether the CIB has yet to confirm that version
   * @param unsent the entries whose orders are sent only after that confirmation
   */
  public record Writes(
      ImmutableList<LedgerEntry> last,
      Claims claims,
      ImmutableList<RefusedOrder> refused,
      boolean underWay,
      ImmutableSet<TransitionKey> unsent) {

    Writes confirmed() {
      return new Writes(last, claims, refused, false, ImmutableSet.of());
    }

    Writes having(ImmutableList<LedgerEntry> entries, Claims recorded) {
      return new Writes(entries, recorded, refused, underWay, unsent);
    }

    Writes without(TransitionKey key) {
      return unsent.contains(key)
          ? new Writes(
              last,
              claims,
              refused,
              underWay,
              Sets.difference(unsent, ImmutableSet.of(key)).immutableCopy())
          : this;
    }
  }

  /** The entry of an order that was sent and has not ended. */
  public Optional<LedgerEntry> underWay(TransitionKey key) {
    return Optional.ofNullable(entries.get(key))
        .filter(intent -> intent.isOpen() && !writes.unsent.contains(key));
  }

  /** The entries of all orders that were sent and have not ended. */
  public ImmutableList<LedgerEntry> underWay() {
    return entries.values().stream()
        .filter(intent -> intent.isOpen() && !writes.unsent.contains(intent.key()))
        .collect(toImmutableList());
  }

  public boolean hasClaimsOn(NodeName node) {
    return !holdings.claims().on(node).isEmpty();
  }

  /** Whether the node has a claim, or an operation that may create a claim. */
  public boolean mayHold(NodeName node) {
    return hasClaimsOn(node)
        || entries.values().stream()
            .map(LedgerEntry::call)
            .anyMatch(call -> call.changesRole() && call.node().equals(node));
  }

  ImmutableList<LedgerEntry> recordable() {
    return entries.values().stream()
        .filter(intent -> intent.call().hasEffect())
        .collect(toImmutableList());
  }

  LedgerState opened(ImmutableSortedSet<TransitionKey> reported) {
    return new LedgerState(
        true, entries, reported, waiting, holdings, refusals, writes, Optional.empty());
  }

  LedgerState with(LedgerEntry intent) {
    return changed(entries.plus(intent.key(), intent), writes);
  }

  LedgerState with(Writes next) {
    return changed(entries, next);
  }

  LedgerState with(WaitingOrders next) {
    return new LedgerState(
        open, entries, foreign, next, holdings, refusals, writes, Optional.empty());
  }

  LedgerState with(ClaimTracker next) {
    return new LedgerState(
        open, entries, foreign, waiting, next, refusals, writes, Optional.empty());
  }

  LedgerState with(Refusals next) {
    return new LedgerState(
        open, entries, foreign, waiting, holdings, next, writes, Optional.empty());
  }

  LedgerState without(TransitionKey key) {
    return changed(entries.minus(key), writes.without(key));
  }

  LedgerState settled(OrderAdmissionLimits limits) {
    return new LedgerState(
        open, entries, foreign, waiting, holdings, refusals, writes, Optional.of(limits));
  }

  private LedgerState changed(TreePMap<TransitionKey, LedgerEntry> next, Writes written) {
    return new LedgerState(
        open, next, foreign, waiting, holdings, refusals, written, Optional.empty());
  }
}

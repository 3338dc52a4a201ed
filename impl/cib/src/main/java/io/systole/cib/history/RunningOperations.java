package io.systole.cib.history;

import static com.google.common.collect.ImmutableList.toImmutableList;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.Maps;
import io.systole.cib.graph.TransitionKey;
import io.systole.cib.values.Values;
import io.systole.kernel.NodeName;
import io.systole.kernel.OcfResult;
import io.systole.kernel.Task;
import io.systole.xml.Element;
import java.time.Duration;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Finds the non-recurring operations that were ordered and have no result yet. Most are in the
 * ledger. Probes, and the orders of an older DC that keeps no ledger, appear only as pending
 * history entries. Each method takes a whole CIB.
 */
public final class RunningOperations {

  private RunningOperations() {}

  /** Lists the operations that have no result yet, including operations on lost nodes. */
  public static ImmutableList<LedgerEntry> in(Element cib) {
    return entries(cib).stream().filter(RunningOperations::runs).collect(toImmutableList());
  }

  /** Whether any operation is running, or has ended but still needs follow-up operations. */
  public static boolean any(Element cib) {
    return !entries(cib).isEmpty();
  }

  /** Updates the ledger from the histories: records results, and adds other running operations. */
  public static Element inLedger(Element cib) {
    return ResourceHistoryElements.changed(
        cib, "status", status -> LedgerSection.with(status, entries(cib)));
  }

  /**
   * Adds a pending history entry for each operation that is running according to the ledger. This
   * includes operations with {@code record-pending=false}.
   */
  public static Element asPending(Element cib) {
    return withPending(cib, _ -> true);
  }

  /**
   * Adds the pending history entries that Pacemaker would already show for the running operations.
   * Systole writes its own pending entries later than Pacemaker does.
   */
  public static Element asInPacemaker(Element cib) {
    return withPending(
        cib,
        one ->
            !one.call().is(Task.NOTIFY)
                && Values.strictFlag(one.meta("record_pending")).orElse(true));
  }

  /** Removes the running operations: deletes pending history entries, and empties the ledger. */
  public static Element removed(Element cib) {
    Element result = cib;
    for (ResourceHistoryElements.Entry one : ResourceHistoryElements.pending(cib)) {
      result =
          ResourceHistoryElements.edit(
              result, call(one), history -> history.withoutChildren(one.entry().element()::equals));
    }
    return ResourceHistoryElements.changed(result, "status", LedgerSection::without);
  }

  /**
   * Converts all pending operations in the nodes' histories to ledger entries, even recurring ones.
   * This covers operations that an older DC ordered without a ledger.
   *
   * <p>A history does not show whether follow-up steps, such as notifications, are due. To be safe,
   * each operation that changes a resource's role or node stays in the ledger after it ends.
   */
  public static ImmutableList<LedgerEntry> reported(Element cib) {
    return ResourceHistoryElements.pending(cib).stream()
        .flatMap(one ->
            one
                .entry()
                .key()
                .filter(key -> ResourceHistoryElements.successOf(key, one.history()).isEmpty())
                .map(key -> intent(key, one))
                .stream())
        .collect(toImmutableList());
  }

  private static boolean runs(LedgerEntry intent) {
    return intent.isOpen() && (intent.call().hasEffect() || intent.call().isProbe());
  }

  private static Collection<LedgerEntry> entries(Element cib) {
    Map<String, LedgerEntry> all = new LinkedHashMap<>();
    ledger(cib).forEach(one -> all.put(identity(one), one));
    reported(cib).stream()
        .filter(RunningOperations::runs)
        .forEach(intent -> all.putIfAbsent(identity(intent), intent));
    return all.values();
  }

  /** Identifies an entry. The transition key alone could repeat in an edited or generated CIB. */
  private static String identity(LedgerEntry intent) {
    LedgerEntry.Call call = intent.call();
    return intent.key() + " " + call.resource() + " " + NodeName.key(call.node().value());
  }

  private static Stream<LedgerEntry> ledger(Element cib) {
    return cib.child("status").map(LedgerSection::read).orElse(ImmutableList.of()).stream()
        .flatMap(one -> current(one, ResourceHistoryElements.of(cib, one.call())).stream());
  }

  /**
   * Predicts the ledger entry after the DC has seen the operation's result in the history. Returns
   * empty if the DC will remove the entry.
   */
  private static Optional<LedgerEntry> current(LedgerEntry intent, Element history) {
    Optional<Boolean> success = ResourceHistoryElements.successOf(intent.key(), history);
    if (!intent.isOpen() || success.isEmpty()) {
      return Optional.of(intent);
    }
    return Optional.of(intent.at(success.get() ? LedgerEntry.Stage.DONE : LedgerEntry.Stage.FAILED))
        .filter(LedgerEntry::kept);
  }

  private static LedgerEntry intent(TransitionKey key, ResourceHistoryElements.Entry pending) {
    Element entry = pending.entry().element();
    LedgerEntry.Details details =
        new LedgerEntry.Details(
            entry.attribute("op-digest", ""),
            Math.max(0, Values.strictNumber(entry.attribute("last-rc-change", "")).orElse(0L)),
            Duration.ZERO,
            ImmutableSortedMap.copyOf(
                Maps.filterKeys(entry.attributes(), LedgerEntry.ENDS::contains)));
    LedgerEntry.Call call = call(pending);
    return new LedgerEntry(key, call, LedgerEntry.Stage.OPEN, call.changesRole(), details);
  }

  private static LedgerEntry.Call call(ResourceHistoryElements.Entry pending) {
    Element history = pending.history();
    return new LedgerEntry.Call(
        history.id(),
        ResourceHistoryElements.agentOf(history),
        pending.entry().operation(),
        pending.entry().intervalMillis(),
        pending.node(),
        pending.performer());
  }

  private static Element withPending(Element cib, Predicate<LedgerEntry> shown) {
    Element result = cib;
    for (LedgerEntry intent : ledger(cib).filter(RunningOperations::runs).filter(shown).toList()) {
      if (OperationRecord.in(ResourceHistoryElements.of(cib, intent.call())).stream()
          .noneMatch(one -> one.isOf(intent.key()))) {
        result =
            ResourceHistoryElements.edit(
                result, intent.call(), history -> history.plus(pending(intent)));
      }
    }
    return result;
  }

  private static Element pending(LedgerEntry intent) {
    LedgerEntry.Call call = intent.call();
    return Element.builder(OperationRecord.TAG)
        .attribute("id", call.resource() + "_pending_" + call.operation() + "_0")
        .attribute("operation_key", call.resource() + "_" + call.operation() + "_0")
        .attribute("operation", call.operation())
        .attribute("transition-key", intent.key().toString())
        .attribute("on_node", call.node().value())
        .attribute("call-id", -1)
        .attributes(OperationRecord.result(OcfResult.PENDING, OperationRecord.PENDING))
        .attribute("interval", 0)
        .attribute("last-rc-change", intent.details().sinceSeconds())
        .attribute("op-digest", intent.details().digest())
        .attributes(Maps.filterKeys(intent.details().meta(), LedgerEntry.ENDS::contains))
        .build();
  }
}

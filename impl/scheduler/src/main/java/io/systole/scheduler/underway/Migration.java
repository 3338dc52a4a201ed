package io.systole.scheduler.underway;

import static com.google.common.collect.ImmutableList.toImmutableList;

import com.google.common.collect.ImmutableList;
import io.systole.cib.history.Claim;
import io.systole.cib.history.LedgerEntry;
import io.systole.cib.history.ObservedRole;
import io.systole.cib.history.ResourceHistoryElements;
import io.systole.kernel.NodeName;
import io.systole.kernel.Task;
import io.systole.scheduler.state.HistoryEntry;
import io.systole.scheduler.state.ParameterChangeCheck;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A live migration that has begun.
 *
 * @param entries one ledger entry for each operation of the migration that the DC has ordered
 * @param change how the resource's parameters have changed since the migration began
 */
public record Migration(
    String resource,
    NodeName source,
    NodeName target,
    ImmutableList<LedgerEntry> entries,
    ParameterChangeCheck.Change change) {

  /** The migrations in the ledger. Each includes its stops and reloads on source and target. */
  static List<Migration> among(LedgerEntriesForPlanning underWay) {
    Map<List<String>, Migration> found = new LinkedHashMap<>();
    for (LedgerEntry first : underWay.entries()) {
      String source = first.meta("migrate_source");
      String target = first.meta("migrate_target");
      if (first.call().migrates() && NodeName.isValid(source) && NodeName.isValid(target)) {
        found.computeIfAbsent(
            List.of(first.call().resource(), source, target),
            _ -> of(underWay, first, new NodeName(source), new NodeName(target)));
      }
    }
    return List.copyOf(found.values());
  }

  private static Migration of(
      LedgerEntriesForPlanning underWay, LedgerEntry first, NodeName source, NodeName target) {
    ImmutableList<LedgerEntry> entries =
        underWay.entriesOf(first.call().resource()).stream()
            .filter(one -> one.kept() || one.call().migrates())
            .filter(one -> one.call().node().equals(source) || one.call().node().equals(target))
            .collect(toImmutableList());
    ParameterChangeCheck.Change change =
        entries.stream()
            .filter(one -> one.call().is(Task.MIGRATE_TO))
            .findFirst()
            .map(underWay::changeSince)
            .orElse(ParameterChangeCheck.Change.SAME);
    return new Migration(first.call().resource(), source, target, entries, change);
  }

  /** The ledger's entry for a task. If a lost operation was repeated, the repeat is returned. */
  public Optional<LedgerEntry> entry(Task task) {
    return entries.stream()
        .filter(one -> one.call().is(task))
        .min(Comparator.comparing(one -> one.stage() == LedgerEntry.Stage.LOST));
  }

  boolean hasArrived() {
    return entry(Task.MIGRATE_FROM)
        .filter(from -> from.stage() == LedgerEntry.Stage.DONE)
        .isPresent();
  }

  /** Whether the resource has arrived, but maintenance prevents its stop on the source. */
  boolean isHalted(LedgerEntriesForPlanning underWay) {
    return hasArrived()
        && entry(Task.STOP).isEmpty()
        && underWay.isReachable(source)
        && underWay.subjects().node(source).maintenance();
  }

  /** Whether the resource can still arrive on the target, or has arrived there. */
  boolean canGoOn(LedgerEntriesForPlanning underWay) {
    boolean arrives = entry(Task.MIGRATE_FROM).isPresent();
    return underWay.isReachable(target)
        && entries.stream().filter(one -> one.call().migrates()).allMatch(underWay::succeeds)
        && entries.stream()
            .noneMatch(
                one -> one.call().is(Task.STOP) && !(arrives && one.call().node().equals(source)))
        && (arrives
            || (underWay.isReachable(source)
                && change != ParameterChangeCheck.Change.RESTART
                && !mayHaveStayed(underWay)));
  }

  /**
   * Whether the source's history shows the resource as active after a successful {@code
   * migrate_to}. A reconnected remote node reports this when it does not know the result.
   */
  private boolean mayHaveStayed(LedgerEntriesForPlanning underWay) {
    return entry(Task.MIGRATE_TO).filter(to -> to.stage() == LedgerEntry.Stage.DONE).isPresent()
        && ObservedRole.of(
                source,
                ResourceHistoryElements.of(underWay.present().cib(), resource, source),
                _ -> false)
            .flatMap(ObservedRole::role)
            .filter(role -> role != Claim.Role.LEFT)
            .isPresent();
  }

  /**
   * Whether the plan ignores the ledger's entries for this migration, and follows the histories.
   * The plan does so if the migration's operations have ended, and the histories are more up to
   * date. For example, the final stop on the source failed, or an administrator then ran an
   * operation.
   */
  boolean isLeftToHistory(LedgerEntriesForPlanning underWay) {
    if (entries.stream().anyMatch(one -> one.isOpen() || one.stage() == LedgerEntry.Stage.LOST)) {
      return false;
    }
    boolean failed = entries.stream().anyMatch(one -> one.stage() == LedgerEntry.Stage.FAILED);
    LedgerNameResolver subjects = underWay.subjects();
    Optional<HistoryEntry> last =
        underWay.isReachable(source)
            ? subjects.last(resource, subjects.node(source))
            : Optional.empty();
    if (entry(Task.MIGRATE_TO).isPresent() && last.filter(this::isForeign).isPresent()) {
      return true;
    }
    boolean refreshed =
        underWay.isReachable(source) && last.filter(one -> one.task() == Task.MIGRATE_TO).isEmpty();
    boolean managed =
        subjects.named(resource).stream()
            .allMatch(one -> one.status().managed() || one.status().isHeld());
    return managed ? failed && canGoOn(underWay) : failed || refreshed;
  }

  private boolean isForeign(HistoryEntry last) {
    return !last.isProbe()
        && entries.stream()
            .noneMatch(one -> one.call().node().equals(source) && one.call().is(last.task()));
  }
}

package io.systole.protocol.attributes;

import com.google.common.collect.ImmutableSortedMap;
import io.systole.kernel.NodeName;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Merges the members' snapshots into the table with which a view begins.
 *
 * <p>Entries from another boot of a node are left out, for two reasons. A rebooted node may return
 * before a DC has purged its old attributes. And the deletions of an earlier purge would win
 * against the values that the node has set since its reboot. Source: decision 36.
 *
 * <p>A value is also left out if its holder has missed the value's deletion, and the other nodes
 * have since forgotten the deletion.
 */
final class SnapshotMerge {

  private SnapshotMerge() {}

  /** Merges the tables of all members. Each member gets the same result. */
  static AttributeTable of(ImmutableSortedMap<NodeName, AttributeTable> snapshots) {
    AttributeTable all =
        snapshots.values().stream().reduce(AttributeTable.EMPTY, AttributeTable::merge);
    Map<NodeName, NodeBoot> boots = new TreeMap<>(all.boots());
    // For a member, use only the boot id that the member reports itself. An older release reports
    // none, and the id that other nodes remember may be several reboots old.
    boots.keySet().removeAll(snapshots.keySet());
    snapshots.forEach((member, table) ->
        table.boot(member).ifPresent(own -> boots.put(member, new NodeBoot(own.id(), false))));
    List<AttributeTable> swept =
        snapshots.values().stream().filter(table -> table.forgotten() > 0).toList();
    Map<AttributeKey, AttributeValue> valid = new TreeMap<>();
    for (AttributeTable table : snapshots.values()) {
      table
          .values()
          .forEach((key, value) -> {
            NodeBoot then = table.boots().get(key.node());
            NodeBoot now = boots.get(key.node());
            boolean ofBoot =
                then == null
                    || now == null
                    || then.id().equals(now.id())
                    || isForReturn(key, value, then);
            if (ofBoot && !isSwept(key, value, swept, snapshots)) {
              valid.merge(key, value, AttributeValue::merge);
            }
          });
    }
    Map<AttributeKey, AttributeValue> values = new TreeMap<>(all.values());
    values.replaceAll((key, value) -> corrected(key, value, Optional.ofNullable(valid.get(key))));
    return new AttributeTable(
        ImmutableSortedMap.copyOf(values),
        all.marks(),
        ImmutableSortedMap.copyOf(boots),
        all.forgotten());
  }

  private static boolean isForReturn(AttributeKey key, AttributeValue value, NodeBoot boot) {
    return boot.purged() && value.text().isPresent() && !value.writer().equals(key.node());
  }

  /**
   * Whether a member has deleted the value and then forgotten the deletion: its table has applied
   * the change that set the value, but now lacks the key. Spec: Attributes!IsSwept.
   */
  private static boolean isSwept(
      AttributeKey key,
      AttributeValue value,
      List<AttributeTable> swept,
      Map<NodeName, AttributeTable> snapshots) {
    return value.origin().isPresent()
        && swept.stream()
            .filter(table -> !table.values().containsKey(key) && value.writes() < table.forgotten())
            .anyMatch(table -> hasApplied(table, value.origin().get(), snapshots));
  }

  /**
   * Whether {@code table} has applied the change {@code origin}. If the table's mark is from a
   * greater incarnation, the change counts as applied only if its sending process has ended.
   */
  private static boolean hasApplied(
      AttributeTable table, AttributeOrigin origin, Map<NodeName, AttributeTable> snapshots) {
    ChangeSequenceNumber mark = table.mark(origin.node());
    long incarnation = origin.mark().incarnation();
    AttributeTable own = snapshots.get(origin.node());
    boolean runs = own != null && own.mark(origin.node()).incarnation() == incarnation;
    return mark.compareTo(origin.mark()) >= 0 && (mark.incarnation() == incarnation || !runs);
  }

  /**
   * Replaces {@code merged} with {@code valid}, the best value that was not left out, if they
   * differ. The write count is raised, so the replacement wins against absent nodes' tables.
   */
  private static AttributeValue corrected(
      AttributeKey key, AttributeValue merged, Optional<AttributeValue> valid) {
    Optional<String> text = valid.flatMap(AttributeValue::text);
    CibWritePolicy publication =
        valid.map(AttributeValue::publication).orElse(CibWritePolicy.UNSAID);
    return text.equals(merged.text())
        ? merged
        : new AttributeValue(
            text,
            merged.writes() + 1,
            key.node(),
            publication,
            valid.flatMap(AttributeValue::origin));
  }
}

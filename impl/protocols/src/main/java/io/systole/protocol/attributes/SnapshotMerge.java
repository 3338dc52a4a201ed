package io.systole.protocol.attributes;

import com.google.common.collect.ImmutableSortedMap;
import io.systole.kernel.NodeName;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Merges the attribute tables of all members at the start of a view.
 *
 * <p>A node's entries from before its last reboot are left out, for two reasons (docs/adr/0036).
 * The node may return before a DC has deleted its old attributes. And if a DC has deleted them,
 * those deletions would win against the values that the node has set since its reboot.
 *
 * <p>A value is also left out if it was deleted while the member that still has it was away, and
 * the other members have since dropped their record of the deletion.
 */
final class SnapshotMerge {

  private SnapshotMerge() {}

  /** Merges the tables of all members. Each member gets the same result. */
  static AttributeTable of(ImmutableSortedMap<NodeName, AttributeTable> snapshots) {
    AttributeTable all =
        snapshots.values().stream().reduce(AttributeTable.EMPTY, AttributeTable::merge);
    Map<NodeName, NodeBoot> boots = new TreeMap<>(all.boots());
    // Trust only the boot id that each member reports for itself. The id that other nodes remember
    // may be several reboots old. A member with an older release reports none, and so gets none.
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
   * Whether a member has deleted this value and kept no record of that. The sign is that it has
   * applied the change that set the value, but lacks the key. Spec: Attributes!IsSwept.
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
   * Whether {@code table} has applied the change {@code origin}. If the table already has changes
   * from a later process of the same node, this is assumed only if the sending process has ended.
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
   * Replaces {@code merged} if it differs from {@code valid}, the best value that is not stale. The
   * write count is raised, so that the replacement also wins later merges with absent nodes.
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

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
 * <p>A node can reboot and return before a DC has purged its attributes. So the merge drops the
 * node's values from before the reboot (docs/adr/0036). It drops the old tombstones too, because
 * they would win against the values that the node has set since.
 *
 * <p>The merge also drops a value whose deletion a returning member has missed. This works even if
 * the other members have already dropped the tombstone.
 */
final class SnapshotMerge {

  private SnapshotMerge() {}

  static AttributeTable of(ImmutableSortedMap<NodeName, AttributeTable> snapshots) {
    AttributeTable all =
        snapshots.values().stream().reduce(AttributeTable.EMPTY, AttributeTable::merge);
    Map<NodeName, NodeBoot> boots = new TreeMap<>(all.boots());
    // Use only the boot id that each member reports for itself, because other nodes may remember an
    // outdated id. A member with an older release reports no id, so its boot stays unknown.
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
   * Whether some member has deleted this value and already dropped the tombstone. If a member once
   * received the value and now lacks it, the value must have been deleted. Spec:
   * Attributes!IsSwept.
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
   * Whether the table has applied the given change. A node's changes are ordered by incarnation
   * (the id of one run of its attribute manager), then by sequence number. Incarnations are random.
   * So a higher incarnation counts as later only if the run that sent the change has ended.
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
   * Replaces the merge's result with the valid value, if an outdated value has won the merge. For
   * example, the winner may date from before a reboot. Merges prefer the higher write count. So the
   * replacement gets a higher count, or a returning node would bring the outdated value back.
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

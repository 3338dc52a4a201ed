package io.systole.daemons.fencer;

import com.google.common.collect.ImmutableList;
import io.systole.protocol.fencing.FencingHistory;
import io.systole.protocol.fencing.FencingRecord;
import io.systole.protocol.fencing.OperationId;
import io.systole.xml.Element;
import java.util.Collection;
import java.util.TreeSet;

/**
 * The operations that an administrator has removed from the history. They are hidden and not
 * forgotten: a fencer that was away must still learn how they ended.
 *
 * <p>Fencers exchange these lists. The union of two lists is the same in any order.
 */
final class ClearedHistory {

  /** Operations beyond the length of the history are in no history any more. */
  private static final int MAX_COUNT = FencingHistory.MAX_RECORDS;

  private final TreeSet<OperationId> cleared = new TreeSet<>();

  /** Returns the history without the cleared records. */
  FencingHistory visible(FencingHistory history) {
    return cleared.isEmpty()
        ? history
        : FencingHistory.of(
            history.records().values().stream()
                .filter(record -> record.isPending() || !cleared.contains(record.id()))
                .collect(ImmutableList.toImmutableList()));
  }

  /** The operations that have ended, of one node or, without a name, of all. */
  static ImmutableList<OperationId> ended(FencingHistory history, String target) {
    return history.records().values().stream()
        .filter(record -> !record.isPending())
        .filter(record -> target.isEmpty() || record.aim().target().value().equals(target))
        .map(FencingRecord::id)
        .collect(ImmutableList.toImmutableList());
  }

  void add(Collection<OperationId> operations) {
    cleared.addAll(operations);
    while (cleared.size() > MAX_COUNT) {
      cleared.pollFirst();
    }
  }

  ImmutableList<OperationId> all() {
    return ImmutableList.copyOf(cleared);
  }

  static Element write(ImmutableList<OperationId> operations) {
    return Element.builder("history-cleared")
        .children(
            operations.stream().map(id -> Element.of("operation", "id", id.toString())).toList())
        .build();
  }

  /** Reads what {@link #write} writes; what is no operation is left out. */
  static ImmutableList<OperationId> read(Element message) {
    return message.children("operation").stream()
        .flatMap(operation -> OperationId.parse(operation.id()).stream())
        .collect(ImmutableList.toImmutableList());
  }
}

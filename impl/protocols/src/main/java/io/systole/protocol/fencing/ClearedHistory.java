package io.systole.protocol.fencing;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSortedSet;
import io.systole.xml.Element;
import java.util.Collection;
import java.util.TreeSet;

/**
 * The operations that an administrator has cleared from the fencing history. They are only hidden,
 * because a fencer that was away must still learn how they ended.
 *
 * <p>Fencers exchange these sets and merge them. The sequence of the merges does not matter.
 */
public record ClearedHistory(ImmutableSortedSet<OperationId> cleared) {

  /** No operation is cleared. A fencer starts with this value. */
  public static final ClearedHistory NONE = new ClearedHistory(ImmutableSortedSet.of());

  private static final int MAX_COUNT = FencingHistory.MAX_RECORDS;

  /** Returns the history without the cleared records. */
  public FencingHistory visible(FencingHistory history) {
    return cleared.isEmpty()
        ? history
        : FencingHistory.of(
            history.records().values().stream()
                .filter(record -> record.isPending() || !cleared.contains(record.id()))
                .collect(ImmutableList.toImmutableList()));
  }

  /** The finished operations against {@code target}, or against all nodes if it is empty. */
  public static ImmutableList<OperationId> ended(FencingHistory history, String target) {
    return history.records().values().stream()
        .filter(record -> !record.isPending())
        .filter(record -> target.isEmpty() || record.aim().target().value().equals(target))
        .map(FencingRecord::id)
        .collect(ImmutableList.toImmutableList());
  }

  /** Returns the union, without the oldest operations if it is too long. */
  public ClearedHistory plus(Collection<OperationId> operations) {
    TreeSet<OperationId> all = new TreeSet<>(cleared);
    all.addAll(operations);
    while (all.size() > MAX_COUNT) {
      all.pollFirst();
    }
    return new ClearedHistory(ImmutableSortedSet.copyOf(all));
  }

  /** Builds the message that reports the cleared operations to the other fencers. */
  public static Element write(ImmutableList<OperationId> operations) {
    return Element.builder("history-cleared")
        .children(
            operations.stream().map(id -> Element.of("operation", "id", id.toString())).toList())
        .build();
  }

  /** Reads the message of {@link #write}, skipping invalid ids. */
  public static ImmutableList<OperationId> read(Element message) {
    return message.children("operation").stream()
        .flatMap(operation -> OperationId.parse(operation.id()).stream())
        .collect(ImmutableList.toImmutableList());
  }
}

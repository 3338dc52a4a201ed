package io.systole.protocol.fencing;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSortedMap;
import io.systole.kernel.Epoch;
import io.systole.kernel.NodeName;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * The latest {@link #MAX_RECORDS} fencing operations that a fencer knows of.
 *
 * <p>Histories can be merged in any order and any number of times, with the same result. For each
 * operation, a success wins over a failure, and a failure wins over {@code LOST}. If there are too
 * many operations, those with the lowest ids are dropped. Spec: {@code History!Merge}.
 */
public record FencingHistory(ImmutableSortedMap<OperationId, FencingRecord> records) {

  /** The most operations that a history keeps. The oldest are dropped first. */
  public static final int MAX_RECORDS = 500;

  public static final FencingHistory EMPTY = new FencingHistory(ImmutableSortedMap.of());

  public static FencingHistory of(Iterable<FencingRecord> records) {
    return EMPTY.merge(records);
  }

  public Optional<FencingRecord> record(OperationId id) {
    return Optional.ofNullable(records.get(id));
  }

  public boolean isPending(OperationId id) {
    return record(id).filter(FencingRecord::isPending).isPresent();
  }

  /** Whether the operation has ended, or is presumed lost. */
  public boolean hasEnded(OperationId id) {
    return record(id).filter(r -> !r.isPending()).isPresent();
  }

  /** Merges two histories. The merge is commutative, associative and idempotent. */
  public FencingHistory merge(FencingHistory other) {
    return other.records.isEmpty() ? this : merge(other.records.values());
  }

  public FencingHistory plus(FencingRecord record) {
    return merge(ImmutableList.of(record));
  }

  public ImmutableList<FencingRecord> pending(Predicate<FencingRecord> which) {
    return records.values().stream()
        .filter(FencingRecord::isPending)
        .filter(which)
        .collect(ImmutableList.toImmutableList());
  }

  static Conclusion lost(NodeName originator, long nowMillis) {
    return new Conclusion(
        FencingStatus.LOST,
        Optional.empty(),
        "originator lost: the fencer of " + originator + " left before it told a result",
        nowMillis);
  }

  private FencingHistory merge(Iterable<FencingRecord> others) {
    TreeMap<OperationId, FencingRecord> merged = new TreeMap<>(records);
    for (FencingRecord other : others) {
      merged.merge(other.id(), other, FencingRecord::merge);
    }
    ImmutableSortedMap<OperationId, FencingRecord> all = ImmutableSortedMap.copyOfSorted(merged);
    int surplus = all.size() - MAX_RECORDS;
    if (surplus <= 0) {
      return new FencingHistory(all);
    }
    return new FencingHistory(all.tailMap(all.keySet().asList().get(surplus), true));
  }

  /**
   * Whether a pending or recent fencing explains why the node is missing. If so, an early fencing
   * must not reboot the node: an administrator may have switched it off on purpose. "Recent" means
   * requested in {@code epoch} or the epoch before, because the DC has only just been elected.
   */
  public boolean explainsLoss(NodeName node, Epoch epoch) {
    return records.values().stream()
        .filter(r -> r.aim().target().equals(node) && r.aim().action() != FencingAction.ON)
        .anyMatch(r ->
            r.isPending()
                || (r.hasSucceeded()
                    && r.asOf().stream().allMatch(asOf -> asOf.number() >= epoch.number() - 1)));
  }
}

package io.systole.protocol.fencing;

import com.google.common.collect.ImmutableList;
import io.systole.kernel.Epoch;
import java.util.Optional;

/**
 * Detects that this node was fenced during a partition but is still running. This happens if a
 * fence device falsely reports success, or only cuts off storage. The node was absent during the
 * fencing, so it learns of the fencing from a peer's history.
 *
 * <p>A fencing counts if it names this node's current boot id. If it names the id as "unknown", it
 * may well have reset the node, and does not count. Older releases have no boot id in their
 * records. Their fencings count if they were requested after this fencer started.
 *
 * @param boot this node's boot id
 * @param first the first epoch that this fencer has seen, which marks when the fencer started
 */
public record MissedFencing(String boot, Optional<Epoch> first) {

  /** The state of a fencer that has just started, and has seen no epoch yet. */
  public static MissedFencing initial(String boot) {
    return new MissedFencing(boot, Optional.empty());
  }

  /** Remembers the first epoch seen, to recognize fencings requested after this fencer's start. */
  public MissedFencing in(FencingState state) {
    return first.isPresent() ? this : new MissedFencing(boot, state.surroundings().epoch());
  }

  /** Returns newly learned fencings that targeted this node and were reported as successful. */
  public ImmutableList<FencingRecord> found(FencingState before, FencingState after) {
    return after.history().records().values().stream()
        .filter(record -> before.history().record(record.id()).isEmpty())
        .filter(record -> record.aim().target().equals(after.self()))
        .filter(record -> record.aim().action() != FencingAction.ON)
        .filter(FencingRecord::hasSucceeded)
        .filter(record -> record.boot().isPresent() ? namesThisBoot(record) : isLater(record))
        .collect(ImmutableList.toImmutableList());
  }

  public boolean namesThisBoot(FencingRecord record) {
    return !boot.equals(KnownBootIds.UNKNOWN) && record.boot().equals(Optional.of(boot));
  }

  private boolean isLater(FencingRecord record) {
    return record
        .asOf()
        .flatMap(epoch -> first.filter(seen -> epoch.number() > seen.number()))
        .isPresent();
  }
}

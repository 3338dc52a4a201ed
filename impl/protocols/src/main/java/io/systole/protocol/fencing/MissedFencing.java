package io.systole.protocol.fencing;

import com.google.common.collect.ImmutableList;
import io.systole.kernel.Epoch;
import java.util.Optional;

/**
 * Detects that this node was fenced during a partition but is still running: a fence device has
 * falsely reported success, or has only cut the node off from its storage. The node was not a
 * member when the operation was announced or when it ended, so it first learns of the operation
 * from a peer's history.
 *
 * <p>A fencing concerns this node if it names the node's boot. A fencing whose originator knew no
 * boot does not count, since it cannot be distinguished from a fencing that did reset the node.
 *
 * @param boot this node's boot id
 * @param first the first epoch that this fencer has seen. If an older version requested a fencing
 *     in this epoch or before, the fencing concerns an earlier run of the node.
 */
public record MissedFencing(String boot, Optional<Epoch> first) {

  /** A fencer that has just started. */
  public static MissedFencing initial(String boot) {
    return new MissedFencing(boot, Optional.empty());
  }

  /** Records the fencer's epoch as {@code first}, unless that is already set. */
  public MissedFencing in(FencingState state) {
    return first.isPresent() ? this : new MissedFencing(boot, state.surroundings().epoch());
  }

  /** The successful fencings of this node that its fencer first learned of in this step. */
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
    return !boot.equals(KnownBoots.UNKNOWN) && record.boot().equals(Optional.of(boot));
  }

  private boolean isLater(FencingRecord record) {
    return record
        .asOf()
        .flatMap(epoch -> first.filter(seen -> epoch.number() > seen.number()))
        .isPresent();
  }
}

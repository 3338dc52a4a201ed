package io.systole.protocol.fencing;

import com.google.common.collect.ImmutableList;
import io.systole.kernel.Epoch;
import java.util.Optional;

/**
 * Finds out that a node was fenced while it was parted from the others, and runs nevertheless: a
 * fence device has reported a success that was none, or has only cut the node off from its storage.
 * Such a node was no member when the operation was announced and when it ended. It learns of both
 * for the first time from the others' history.
 *
 * <p>A fencing concerns this node if it names its boot. One whose originator knew no boot cannot be
 * distinguished from a fencing that has reset the node, so it does not count.
 *
 * @param boot of this node
 * @param first the first epoch that this fencer has seen. A fencing by an older version concerns an
 *     earlier run of the node if it was requested up to then.
 */
public record MissedFencing(String boot, Optional<Epoch> first) {

  /** A fencer that has just started. */
  public static MissedFencing initial(String boot) {
    return new MissedFencing(boot, Optional.empty());
  }

  /** Records the first epoch, once the fencer has seen one. */
  public MissedFencing in(FencingState state) {
    return first.isPresent() ? this : new MissedFencing(boot, state.surroundings().epoch());
  }

  /** The successful fencings of this node that came to light by a step of its fencer. */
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

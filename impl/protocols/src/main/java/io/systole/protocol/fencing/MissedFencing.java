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
 * @param first the first epoch that this fencer has seen. What was asked for up to then concerns an
 *     earlier run of the node, which that fencing has ended.
 */
public record MissedFencing(Optional<Epoch> first) {

  /** A fencer that has just started. */
  public static final MissedFencing NONE = new MissedFencing(Optional.empty());

  /** Records the first epoch, once the fencer has seen one. */
  public MissedFencing in(FencingState state) {
    return first.isPresent() ? this : new MissedFencing(state.surroundings().epoch());
  }

  /** The successful fencings of this node that came to light by a step of its fencer. */
  public ImmutableList<FencingRecord> found(FencingState before, FencingState after) {
    return after.history().records().values().stream()
        .filter(record -> before.history().record(record.id()).isEmpty())
        .filter(record -> record.aim().target().equals(after.self()))
        .filter(record -> record.aim().action() != FencingAction.ON)
        .filter(FencingRecord::hasSucceeded)
        .filter(record -> record.asOf().filter(this::isLater).isPresent())
        .collect(ImmutableList.toImmutableList());
  }

  private boolean isLater(Epoch epoch) {
    return first.filter(seen -> epoch.number() > seen.number()).isPresent();
  }
}

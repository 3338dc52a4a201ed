package io.systole.coordination.replica;

import io.systole.coordination.wire.ReplicaWire.Position;
import java.time.Duration;
import java.util.Optional;

/**
 * The facts from which a replica builds its heartbeats. Times are from a monotonic clock.
 *
 * @param calledAt when this replica last started a store round; cleared when the view changes
 * @param awakeAt when this process last ran. A long gap shows that the process was paused
 */
public record ReadinessState(
    Standing standing, Progress progress, Optional<Duration> calledAt, Duration awakeAt) {

  public static final ReadinessState INITIAL =
      new ReadinessState(
          new Standing(false, false, false),
          new Progress(Optional.empty(), false, Optional.empty()),
          Optional.empty(),
          Duration.ZERO);

  /** How long a replica counts as ready for a store round after it has caught up with its peers. */
  private static final Duration NEAR = Duration.ofSeconds(1);

  /**
   * The replica's part in the store rounds.
   *
   * @param member whether this process was in the latest round; if so, its copy is nearly current
   * @param broken whether a message of the current round may have been lost
   * @param reportedReady whether the last heartbeat reported the replica as ready
   */
  public record Standing(boolean member, boolean broken, boolean reportedReady) {}

  /**
   * The replica's progress in fetching missed records from its peers and saving them.
   *
   * @param unsaved the log position of the record that is being written to disk, if any
   * @param fetchedAll true from the arrival of the last missed record until all records are saved
   * @param nearAt when the replica last finished catching up, and so was nearly up to date
   */
  public record Progress(
      Optional<Position> unsaved, boolean fetchedAll, Optional<Duration> nearAt) {}

  /**
   * Whether this replica's copy is recent enough to join a store round without delaying it. Spec:
   * {@code ReadinessNode!IsReady}.
   *
   * @param behind whether a peer has a newer copy
   */
  public boolean isReady(Duration now, boolean behind) {
    return standing.member
        || progress.nearAt.filter(at -> now.minus(at).compareTo(NEAR) < 0).isPresent()
        || (isSaved() && !behind);
  }

  /** Whether the store round can still go on. Spec: {@code ReadinessNode!IsWorking}. */
  public boolean isWorking(Optional<RoundProgress> round) {
    return !standing.broken && round.filter(present -> !present.isHopeless()).isPresent();
  }

  /** Whether all records are on the disk. Only then does the replica fetch more from a peer. */
  public boolean isSaved() {
    return progress.unsaved.isEmpty();
  }

  ReadinessState withMember(boolean member) {
    return with(new Standing(member, standing.broken, standing.reportedReady));
  }

  ReadinessState withBroken(boolean broken) {
    return with(new Standing(standing.member, broken, standing.reportedReady));
  }

  ReadinessState withReported(boolean ready) {
    return with(new Standing(standing.member, standing.broken, ready));
  }

  ReadinessState withUnsaved(Optional<Position> unsaved) {
    return with(new Progress(unsaved, progress.fetchedAll, progress.nearAt));
  }

  ReadinessState with(Progress next) {
    return new ReadinessState(standing, next, calledAt, awakeAt);
  }

  ReadinessState withTimes(Optional<Duration> called, Duration awake) {
    return new ReadinessState(standing, progress, called, awake);
  }

  private ReadinessState with(Standing next) {
    return new ReadinessState(next, progress, calledAt, awakeAt);
  }
}

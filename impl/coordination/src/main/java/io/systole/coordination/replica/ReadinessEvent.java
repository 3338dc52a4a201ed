package io.systole.coordination.replica;

import io.systole.coordination.wire.ReplicaWire.Position;
import io.systole.kernel.NodeName;
import java.time.Duration;
import java.util.Optional;

/** The inputs of {@link ReadinessMachine}. A {@code round} is the replica's present one. */
public sealed interface ReadinessEvent {

  /** The copy was read from the disk anew. */
  record CopyReset() implements ReadinessEvent {}

  /** The engine has a new view. */
  record ViewChanged(Duration now) implements ReadinessEvent {}

  /** This process runs, perhaps after a pause. */
  record Woke(Duration now, boolean hasPeers, Optional<ViewRound> round)
      implements ReadinessEvent {}

  /** A message does not follow the previous one of its sender. */
  record GapSeen(NodeName sender, Optional<ViewRound> round) implements ReadinessEvent {}

  /** A heartbeat has arrived, with the mark of the latest round that its sender knows. */
  record HeartbeatArrived(NodeName sender, long mark, Optional<ViewRound> round)
      implements ReadinessEvent {}

  /** A heartbeat of this replica goes out. */
  record HeartbeatSent(boolean ready) implements ReadinessEvent {}

  /** A later round is known, and this replica has begun it or not. */
  record RoundLearned(boolean joined) implements ReadinessEvent {}

  /** The present round has ended, or one has begun. */
  record RoundChanged() implements ReadinessEvent {}

  /** This replica has called a round. */
  record RoundCalled(Duration now) implements ReadinessEvent {}

  /** A record that leads to this position goes to the disk. */
  record SaveBegun(Position position) implements ReadinessEvent {}

  /** That record and all before it are on the disk. */
  record Saved(Position position) implements ReadinessEvent {}

  /** A saved record has had its consequences, and the replica does not serve. */
  record Idled(Duration now) implements ReadinessEvent {}

  /** A reply to a request for records has come. A complete one was taken, and had all records. */
  record Supplied(boolean complete, Duration now) implements ReadinessEvent {}

  /** The facts may have changed. The replica is behind if a peer has a newer copy. */
  record Reviewed(Duration now, boolean behind) implements ReadinessEvent {}
}

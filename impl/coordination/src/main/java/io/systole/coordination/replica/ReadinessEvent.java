package io.systole.coordination.replica;

import io.systole.coordination.wire.ReplicaWire.Position;
import io.systole.kernel.NodeName;
import java.time.Duration;
import java.util.Optional;

/** The inputs of {@link ReadinessMachine}. A {@code round} is always the current store round. */
public sealed interface ReadinessEvent {

  /** The copy was read from the disk anew. */
  record CopyReset() implements ReadinessEvent {}

  record ViewChanged(Duration now) implements ReadinessEvent {}

  /** This process is running. A long gap between two such events shows that it was paused. */
  record Woke(Duration now, boolean hasPeers, Optional<RoundProgress> round)
      implements ReadinessEvent {}

  /** A gap in the sender's sequence numbers shows that a message was lost or reordered. */
  record GapSeen(NodeName sender, Optional<RoundProgress> round) implements ReadinessEvent {}

  /** A heartbeat has arrived. {@code mark} is the id of the sender's latest store round. */
  record HeartbeatArrived(NodeName sender, long mark, Optional<RoundProgress> round)
      implements ReadinessEvent {}

  record HeartbeatSent(boolean ready) implements ReadinessEvent {}

  /** A later store round has become known. If {@code joined}, this replica takes part in it. */
  record RoundLearned(boolean joined) implements ReadinessEvent {}

  /** The current store round has ended, or a new one has begun. */
  record RoundChanged() implements ReadinessEvent {}

  record RoundCalled(Duration now) implements ReadinessEvent {}

  /** The journal has begun to write the record that brings the copy to {@code position}. */
  record SaveBegun(Position position) implements ReadinessEvent {}

  /** All records up to this position are on the disk. */
  record Saved(Position position) implements ReadinessEvent {}

  /** A disk write has finished outside a store term, so the replica may now have caught up. */
  record Idled(Duration now) implements ReadinessEvent {}

  /** A reply to a request for records came. If {@code complete}, no further records are missing. */
  record Supplied(boolean complete, Duration now) implements ReadinessEvent {}

  /** The shell asks for a check of readiness. If {@code behind}, a peer has a newer copy. */
  record Reviewed(Duration now, boolean behind) implements ReadinessEvent {}
}

package io.systole.coordination.replica;

import java.time.Duration;

/** The commands of {@link ReadinessMachine} to its shell. */
public sealed interface ReadinessEffect {

  /** Count all peers as last seen at {@code now}, because this process was paused. */
  record ForgiveSilence(Duration now) implements ReadinessEffect {}

  /** Leave the current store round, by passing {@link StoreEvent.LeftOut} to the replica. */
  record LeaveRound() implements ReadinessEffect {}

  /** Send a heartbeat to all peers. The shell reports {@code HeartbeatSent}. */
  record SendHeartbeats() implements ReadinessEffect {}

  /** Start a store round if one is needed, and in that case report {@code RoundCalled}. */
  record ConsiderRound(Duration now) implements ReadinessEffect {}
}

package io.systole.coordination.replica;

import java.time.Duration;

/** The commands of {@link ReadinessMachine} to its shell. */
public sealed interface ReadinessEffect {

  /** Count the silence of the peers from now on. */
  record ForgiveSilence(Duration now) implements ReadinessEffect {}

  /** Give the replica {@link StoreEvent.LeftOut}. */
  record LeaveRound() implements ReadinessEffect {}

  /** Send a heartbeat to all peers; ends in {@code HeartbeatSent}. */
  record SendHeartbeats() implements ReadinessEffect {}

  /** Call a round if the heartbeats demand one; may end in {@code RoundCalled}. */
  record ConsiderRound(Duration now) implements ReadinessEffect {}
}

package io.systole.daemons.fencer;

import io.systole.daemons.runtime.EventLoop;
import java.time.Duration;
import java.util.Optional;

/**
 * Briefly raises this node's consensus timeout (Corosync's wait for agreement on a new ring), for
 * one attempt to drop a lost node from the view. Corosync reads the timeout only when it begins to
 * form a ring, so the old value may be restored before the ring is formed. Only the fencer's event
 * loop may use this.
 */
final class TemporaryConsensusTimeout {
  /** How long the timeout stays raised. It covers waiting for the peers and dropping the node. */
  private static final Duration LENGTH = Duration.ofSeconds(3);

  private final EventLoop loop;
  private final Engine engine;
  private Optional<EventLoop.Timer> timer = Optional.empty();

  interface Engine {
    void setPatient(boolean patient, Runnable done, Runnable failed);
  }

  TemporaryConsensusTimeout(EventLoop loop, Engine engine) {
    this.loop = loop;
    this.engine = engine;
  }

  /** Raises the timeout, and then runs {@code begun}, unless the engine refuses. */
  void begin(Runnable begun) {
    endLater();
    engine.setPatient(true, begun, () -> {});
  }

  void end() {
    if (timer.isPresent()) {
      timer.get().cancel();
      timer = Optional.empty();
      engine.setPatient(false, () -> {}, this::endLater);
    }
  }

  private void endLater() {
    timer.ifPresent(EventLoop.Timer::cancel);
    timer = Optional.of(loop.after(LENGTH, "end of patience", this::end));
  }
}

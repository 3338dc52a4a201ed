package io.systole.daemons.fencer;

import io.systole.daemons.runtime.EventLoop;
import java.time.Duration;
import java.util.Optional;

/**
 * Briefly raises Corosync's consensus timeout on this node, while a lost node is dropped from the
 * view. That timeout limits the wait for agreement on a new ring. Corosync reads it only when a
 * ring begins to form, so it is safe to restore it early. Only the fencer's event loop may use
 * this.
 */
final class CorosyncTimeoutOverride {
  /** How long the consensus timeout stays raised: enough to ask the peers and drop a node. */
  private static final Duration LENGTH = Duration.ofSeconds(3);

  private final EventLoop loop;
  private final Engine engine;
  private Optional<EventLoop.Timer> timer = Optional.empty();

  interface Engine {
    void setPatient(boolean patient, Runnable done, Runnable failed);
  }

  CorosyncTimeoutOverride(EventLoop loop, Engine engine) {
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

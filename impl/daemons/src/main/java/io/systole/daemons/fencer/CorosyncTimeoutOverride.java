package io.systole.daemons.fencer;

import io.systole.daemons.runtime.EventLoop;
import java.time.Duration;
import java.util.Optional;

/**
 * Briefly raises Corosync's consensus timeout, the time that nodes have to answer while a new ring
 * forms. The fencer forces a new ring to drop a lost node, and a slow but healthy node must not be
 * dropped too. Corosync reads the timeout only when a ring begins to form, so the old value can be
 * restored before the ring is complete. Only the fencer's event loop may use this.
 */
final class CorosyncTimeoutOverride {
  /** How long the override lasts: enough to get the peers' confirmations and drop a lost node. */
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

  /** Raises Corosync's consensus timeout. The callback runs only if that succeeds. */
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

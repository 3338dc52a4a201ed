package io.systole.daemons.fencer;

import io.systole.daemons.runtime.EventLoop;
import java.time.Duration;
import java.util.Optional;

/**
 * Keeps this node's engine patient for one attempt to expel a node. Corosync reads its consensus
 * time when a gather begins, so the patience need not last as long as the gather. For the fencer's
 * event loop.
 */
final class Patience {
  /** Longer than the wait for the peers and the engine's attempt together. */
  private static final Duration LENGTH = Duration.ofSeconds(3);

  private final EventLoop loop;
  private final Engine engine;
  private Optional<EventLoop.Timer> timer = Optional.empty();

  interface Engine {
    void setPatient(boolean patient, Runnable done, Runnable failed);
  }

  Patience(EventLoop loop, Engine engine) {
    this.loop = loop;
    this.engine = engine;
  }

  /**
   * @param begun is not called if the engine refuses
   */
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

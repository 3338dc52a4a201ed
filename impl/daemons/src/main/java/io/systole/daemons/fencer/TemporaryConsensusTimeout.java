package io.systole.daemons.fencer;

import io.systole.daemons.runtime.EventLoop;
import java.time.Duration;
import java.util.Optional;

/**
 * Raises the consensus time (Corosync's wait for agreement on a new ring) of this node's engine for
 * one attempt to expel a node. Corosync reads that time only when it begins to form a ring, so the
 * old value may be restored before the ring is formed. Only the fencer's event loop may use this.
 */
final class TemporaryConsensusTimeout {
  /** How long the time stays raised: longer than the wait for the peers plus the expulsion. */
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

  /**
   * @param begun runs when the engine has raised the time; not if the engine refuses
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

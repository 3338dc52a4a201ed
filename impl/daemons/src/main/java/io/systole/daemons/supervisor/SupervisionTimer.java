package io.systole.daemons.supervisor;

import io.systole.daemons.runtime.EventLoop;
import java.time.Duration;
import java.util.Optional;

/** The timer of a supervisor's next look at its roles. For the event loop alone. */
final class SupervisionTimer {

  private final EventLoop loop;
  private final Runnable look;
  private Optional<EventLoop.Timer> next = Optional.empty();
  private boolean urgent;

  SupervisionTimer(EventLoop loop, Runnable look) {
    this.loop = loop;
    this.look = look;
  }

  /**
   * Has the next look come in {@code millis}. One that comes within a tick is put off only by a
   * longer time, so that a flow of events does not keep it away.
   */
  void plan(long millis, long tick) {
    if (urgent && millis <= tick) {
      return;
    }
    urgent = millis <= tick;
    next.ifPresent(EventLoop.Timer::cancel);
    next = Optional.of(loop.after(Duration.ofMillis(millis), "supervision", this::come));
  }

  private void come() {
    urgent = false;
    look.run();
  }
}

package io.systole.daemons.supervisor;

import io.systole.daemons.runtime.EventLoop;
import java.time.Duration;
import java.util.Optional;

/** The timer of a supervisor's next check of its roles. Only the event loop may use this. */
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
   * Schedules the next check of the roles in {@code millis}, and cancels the pending check. As an
   * exception, the pending check stays if both delays are at most {@code tick} milliseconds.
   * Otherwise frequent events could postpone the check forever.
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

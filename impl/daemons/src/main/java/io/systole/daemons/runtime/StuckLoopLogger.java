package io.systole.daemons.runtime;

import java.time.Duration;
import java.util.logging.Level;
import java.util.logging.Logger;

/**
 * Watches an event loop from another thread, and logs the loop's stack when one event takes too
 * long. The supervisor decides what happens to a loop that stays stuck.
 */
public final class StuckLoopLogger implements AutoCloseable {

  /** An event that takes longer than this is logged as a warning. */
  public static final Duration LIMIT = Duration.ofSeconds(5);

  private final LoopThread loop;
  private final Logger log;
  private final long limitNanos;
  private long reported;
  private volatile boolean closed;

  private StuckLoopLogger(LoopThread loop, Logger log, Duration limit) {
    this.loop = loop;
    this.log = log;
    this.limitNanos = limit.toNanos();
  }

  public static StuckLoopLogger watch(LoopThread loop, Logger log, Duration limit) {
    StuckLoopLogger watchdog = new StuckLoopLogger(loop, log, limit);
    watchdog.lookAtNextBeat();
    return watchdog;
  }

  @Override
  public void close() {
    closed = true;
  }

  private void lookAtNextBeat() {
    HousekeepingThread.next(Duration.ofNanos(limitNanos), this::look);
  }

  private void look() {
    if (closed) {
      return;
    }
    LoopThread.Busy busy = loop.busy().orElse(null);
    if (busy != null && busy.sinceNanos() != reported) {
      long taken = System.nanoTime() - busy.sinceNanos();
      if (taken < limitNanos) {
        HousekeepingThread.in(Duration.ofNanos(limitNanos - taken), this::look);
        return;
      }
      reported = busy.sinceNanos();
      report(busy, Duration.ofNanos(taken));
    }
    lookAtNextBeat();
  }

  private void report(LoopThread.Busy busy, Duration taken) {
    StringBuilder text = new StringBuilder();
    text.append(loop.thread().getName())
        .append(" has been busy with '")
        .append(busy.what())
        .append("' for ")
        .append(taken.toMillis())
        .append(" ms and answers nobody meanwhile; its stack:");
    for (StackTraceElement frame : busy.thread().getStackTrace()) {
      text.append("\n    at ").append(frame);
    }
    log.log(Level.WARNING, "{0}", text);
  }
}

package io.systole.daemons.runtime;

import io.systole.posix.Threads;
import java.time.Duration;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/** Runs a process's periodic chores on one thread. Tasks with the same period run together. */
public final class HousekeepingThread {

  private static final ScheduledExecutorService THREAD = Threads.timers("beat", 1);

  private HousekeepingThread() {}

  /** Runs a task once, when the clock next reaches a multiple of {@code period}. */
  static void next(Duration period, Runnable task) {
    in(period.minusNanos(Math.floorMod(System.nanoTime(), period.toNanos())), task);
  }

  /** Runs a task after a delay. A failure goes to the thread's uncaught exception handler. */
  public static void in(Duration delay, Runnable task) {
    Runnable reporting =
        () -> {
          try {
            task.run();
          } catch (RuntimeException | Error e) {
            Thread thread = Thread.currentThread();
            thread.getUncaughtExceptionHandler().uncaughtException(thread, e);
          }
        };
    var _ = THREAD.schedule(reporting, delay.toNanos(), TimeUnit.NANOSECONDS);
  }
}

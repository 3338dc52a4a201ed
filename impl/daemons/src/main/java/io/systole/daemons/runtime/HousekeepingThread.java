package io.systole.daemons.runtime;

import java.time.Duration;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/** The one thread that looks after a process. It wakes up once for all that have one period. */
final class HousekeepingThread {

  private static final ScheduledExecutorService THREAD =
      Executors.newSingleThreadScheduledExecutor(
          Thread.ofPlatform().daemon().name("beat").factory());

  private HousekeepingThread() {}

  /** Runs a task at the next multiple of the period. */
  static void next(Duration period, Runnable task) {
    in(period.minusNanos(Math.floorMod(System.nanoTime(), period.toNanos())), task);
  }

  static void in(Duration delay, Runnable task) {
    var _ = THREAD.schedule(task, delay.toNanos(), TimeUnit.NANOSECONDS);
  }
}

package io.systole.ipc;

import java.time.Duration;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/** Timers that expire only when a test lets them. */
final class ManualTimers extends ScheduledThreadPoolExecutor {

  private final BlockingQueue<Started> started = new LinkedBlockingQueue<>();

  private record Started(Duration delay, Runnable task, Future<?> future) {}

  ManualTimers() {
    super(1, Thread.ofPlatform().daemon().factory());
  }

  @Override
  public ScheduledFuture<?> schedule(Runnable task, long delay, TimeUnit unit) {
    ScheduledFuture<?> never = super.schedule(task, 1, TimeUnit.DAYS);
    started.add(new Started(Duration.ofNanos(unit.toNanos(delay)), task, never));
    return never;
  }

  /** Waits for a running timer with this delay, and expires it. Older timers never expire. */
  void expireNext(Duration delay) throws InterruptedException {
    Started next = started.take();
    while (!next.delay().equals(delay) || next.future().isCancelled()) {
      next = started.take();
    }
    next.task().run();
  }

  /** Expires the timers that are running now. */
  void expireAll() {
    for (Started next = started.poll(); next != null; next = started.poll()) {
      if (!next.future().isCancelled()) {
        next.task().run();
      }
    }
  }
}

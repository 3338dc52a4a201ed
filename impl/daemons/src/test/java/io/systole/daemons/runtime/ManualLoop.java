package io.systole.daemons.runtime;

import io.systole.testing.roles.Timeouts;
import java.time.Duration;
import java.util.Comparator;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.PriorityBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;

/**
 * Gives an event loop its turns on the test's thread. Timers fire only when the test passes time.
 */
public final class ManualLoop implements EventLoop.Driver {

  /** The examinations of the machine's health would look at the machine that runs the test. */
  private static final String HEALTH = "health";

  private final BlockingQueue<Runnable> turns = new LinkedBlockingQueue<>();
  private final Queue<Due> timers =
      new PriorityBlockingQueue<>(
          8, Comparator.comparingLong(Due::millis).thenComparingLong(Due::number));
  private final AtomicLong numbers = new AtomicLong();
  private volatile Optional<Thread> turning = Optional.empty();
  private volatile long now;

  private record Due(long millis, long number, Runnable turn) {}

  public long nowMillis() {
    return now;
  }

  /** Handles all events that wait. */
  public void settle() {
    while (!turns.isEmpty()) {
      turn(turns.remove());
    }
  }

  public void pass(Duration time) {
    long end = now + time.toMillis();
    settle();
    for (Due due = timers.peek(); due != null && due.millis() <= end; due = timers.peek()) {
      timers.remove(due);
      now = due.millis();
      turn(due.turn());
      settle();
    }
    now = end;
  }

  /** Handles events, also those that other threads post later, until the condition holds. */
  public void until(BooleanSupplier condition) throws InterruptedException {
    for (pass(Duration.ZERO); !condition.getAsBoolean(); pass(Duration.ZERO)) {
      Runnable next = turns.poll(Timeouts.HANG.toSeconds(), TimeUnit.SECONDS);
      if (next == null) {
        throw new AssertionError("no event within " + Timeouts.HANG);
      }
      turn(next);
    }
  }

  public <T> T await(CompletableFuture<T> future) throws InterruptedException {
    var _ = future.whenComplete((_, _) -> submit("completion", () -> {}));
    until(future::isDone);
    return future.join();
  }

  /** Queues work that stands for that of another thread. */
  public void aside(Runnable work) {
    turns.add(() -> {
      turning = Optional.empty();
      work.run();
    });
  }

  @Override
  public void submit(String what, Runnable turn) {
    turns.add(turn);
  }

  @Override
  public EventLoop.Timer schedule(Duration delay, String what, Runnable turn) {
    Due due = new Due(now + delay.toMillis(), numbers.incrementAndGet(), turn);
    if (!what.equals(HEALTH)) {
      timers.add(due);
    }
    return () -> timers.remove(due);
  }

  @Override
  public boolean isInTurn() {
    return turning.equals(Optional.of(Thread.currentThread()));
  }

  @Override
  public void stop() {
    turns.clear();
    timers.clear();
  }

  private void turn(Runnable turn) {
    turning = Optional.of(Thread.currentThread());
    try {
      turn.run();
    } finally {
      turning = Optional.empty();
    }
  }
}

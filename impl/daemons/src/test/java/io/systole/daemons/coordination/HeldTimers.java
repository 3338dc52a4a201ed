package io.systole.daemons.coordination;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.daemons.runtime.EventLoop;
import io.systole.daemons.runtime.LoopThread;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/** The thread of a loop whose timers of 10 s or more run out only when the test ends them. */
final class HeldTimers implements EventLoop.Driver {
  private static final Duration LONG = Duration.ofSeconds(10);

  private final LoopThread thread = new LoopThread("store");
  private final Map<String, Runnable> held = new ConcurrentHashMap<>();

  private volatile CompletableFuture<Boolean> disk = CompletableFuture.completedFuture(true);

  HeldTimers() {
    thread.start();
  }

  /** The journal's thread hangs before it reports its next write, until the result is run. */
  Runnable hangDisk() {
    CompletableFuture<Boolean> repaired = new CompletableFuture<>();
    disk = repaired;
    return () -> repaired.complete(true);
  }

  /** Waits until a long timer of that name runs. */
  synchronized void await(String what) throws InterruptedException {
    long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(30);
    while (!held.containsKey(what)) {
      assertTrue(System.nanoTime() < end, () -> "no timer runs for: " + what);
      TimeUnit.NANOSECONDS.timedWait(this, end - System.nanoTime());
    }
  }

  /** Waits for that timer, and lets it run out. */
  synchronized void end(String what) throws InterruptedException {
    await(what);
    thread.submit(what, Objects.requireNonNull(held.remove(what)));
  }

  @Override
  public synchronized EventLoop.Timer schedule(Duration delay, String what, Runnable turn) {
    if (delay.compareTo(LONG) < 0) {
      return thread.schedule(delay, what, turn);
    }
    held.put(what, turn);
    notifyAll();
    return () -> held.remove(what, turn);
  }

  @Override
  public void submit(String what, Runnable turn) {
    if (what.equals("journal")) {
      disk.join();
    }
    thread.submit(what, turn);
  }

  @Override
  public boolean isInTurn() {
    return thread.isInTurn();
  }

  @Override
  public void stop() {
    thread.stop();
  }
}

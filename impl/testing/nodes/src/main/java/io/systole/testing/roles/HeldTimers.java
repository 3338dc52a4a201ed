package io.systole.testing.roles;

import com.google.common.base.Stopwatch;
import io.systole.daemons.runtime.EventLoop;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/**
 * The timers of a node's event loops. A timer with a delay expires only when the test allows it, so
 * no test waits for a timer and no load ends one. A name selects all timers whose names begin so.
 */
public final class HeldTimers {

  private final List<Held> held = new ArrayList<>();
  private final Set<String> skipped = new TreeSet<>();
  private final Map<String, CompletableFuture<Boolean>> blocked = new ConcurrentHashMap<>();
  private Duration byClock = Duration.ZERO;

  private record Held(String what, Duration delay, Runnable turn, EventLoop.Driver loop) {}

  HeldTimers() {}

  /** All later timers expire by the real clock. */
  public void useClock() {
    useClockUpTo(ChronoUnit.FOREVER.getDuration());
  }

  /** Later timers with at most this delay expire by the real clock. */
  public synchronized void useClockUpTo(Duration delay) {
    byClock = delay;
  }

  /** Present and later timers of that name expire at once, until {@link #hold}. */
  public synchronized void skip(String name) {
    skipped.add(name);
    expire(named(name));
  }

  public synchronized void hold(String name) {
    skipped.remove(name);
  }

  /** Waits until a timer of that name is held. */
  public void await(String name) throws InterruptedException {
    await(name, named(name));
  }

  private synchronized void await(String name, Predicate<Held> which) throws InterruptedException {
    Stopwatch watch = Stopwatch.createStarted();
    while (held.stream().noneMatch(which)) {
      if (watch.elapsed().compareTo(Timeouts.HANG) >= 0) {
        throw new AssertionError(
            "no timer '" + name + "' among " + held.stream().map(Held::what).toList());
      }
      TimeUnit.SECONDS.timedWait(this, Timeouts.HANG.toSeconds());
    }
  }

  /** Waits for a timer of that name, and lets the timer expire. */
  public void end(String name) throws InterruptedException {
    end(name, ChronoUnit.FOREVER.getDuration());
  }

  /** The same for the timers of that name with at most this delay. */
  public void end(String name, Duration longest) throws InterruptedException {
    Predicate<Held> which = named(name).and(timer -> timer.delay().compareTo(longest) <= 0);
    await(name, which);
    expire(which);
  }

  /** A thread that posts an event of exactly that name hangs, until the result is run. */
  public Runnable block(String event) {
    CompletableFuture<Boolean> released = new CompletableFuture<>();
    blocked.put(event, released);
    return () -> released.complete(true);
  }

  EventLoop.Driver around(EventLoop.Driver loop) {
    return new HoldingDriver(loop);
  }

  private synchronized EventLoop.Timer start(Held timer) {
    Duration delay = timer.delay();
    boolean skip = skipped.stream().anyMatch(timer.what()::startsWith);
    if (skip || delay.compareTo(byClock) <= 0) {
      return timer.loop().schedule(skip ? Duration.ZERO : delay, timer.what(), timer.turn());
    }
    held.add(timer);
    notifyAll();
    return () -> drop(timer::equals);
  }

  private static Predicate<Held> named(String name) {
    return timer -> timer.what().startsWith(name);
  }

  private synchronized void expire(Predicate<Held> which) {
    List<Held> due = held.stream().filter(which).toList();
    held.removeAll(due);
    due.forEach(timer -> timer.loop().submit(timer.what(), timer.turn()));
  }

  private synchronized void drop(Predicate<Held> which) {
    held.removeIf(which);
  }

  private final class HoldingDriver implements EventLoop.Driver {

    private final EventLoop.Driver loop;

    HoldingDriver(EventLoop.Driver loop) {
      this.loop = loop;
    }

    @Override
    public EventLoop.Timer schedule(Duration delay, String what, Runnable turn) {
      return start(new Held(what, delay, turn, loop));
    }

    @Override
    public void submit(String what, Runnable turn) {
      Optional.ofNullable(blocked.get(what)).ifPresent(CompletableFuture::join);
      loop.submit(what, turn);
    }

    @Override
    public void lend(String what, Runnable turn) {
      Optional.ofNullable(blocked.get(what)).ifPresent(CompletableFuture::join);
      loop.lend(what, turn);
    }

    @Override
    public boolean isInTurn() {
      return loop.isInTurn();
    }

    @Override
    public void stop() {
      loop.stop();
      drop(timer -> timer.loop().equals(loop));
    }
  }
}

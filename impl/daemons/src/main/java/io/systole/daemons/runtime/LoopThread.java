package io.systole.daemons.runtime;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;

/** The thread of an event loop, with its mailbox and its timers. */
public final class LoopThread implements EventLoop.Driver {

  /** The most events that other threads can queue. When the queue is full, posting blocks. */
  public static final int MAX_WAITING = 65_536;

  /** The longest delay of a timer. A huge configured time is cut to this, to avoid an overflow. */
  private static final long LONGEST_NANOS = Long.MAX_VALUE / 2;

  private final Thread thread;
  private final long originNanos = System.nanoTime();
  private final ReentrantLock lock = new ReentrantLock();
  private final Condition work = lock.newCondition();
  private final Condition room = lock.newCondition();
  private final Deque<Turn> mailbox = new ArrayDeque<>();
  private final TreeMap<Due, Turn> timers = new TreeMap<>();
  private long scheduled;
  private boolean stopped;
  private volatile Optional<Busy> busy = Optional.empty();

  private record Turn(String what, Runnable action) {}

  private record Due(long nanos, long number) implements Comparable<Due> {
    @Override
    public int compareTo(Due other) {
      int byTime = Long.compare(nanos, other.nanos);
      return byTime != 0 ? byTime : Long.compare(number, other.number);
    }
  }

  /**
   * The loop's current event.
   *
   * @param sinceNanos when it began, on the clock of {@link System#nanoTime}
   */
  record Busy(String what, long sinceNanos, Thread thread) {}

  /** Makes the thread of the role {@code name}. It does not run yet. */
  public LoopThread(String name) {
    this.thread = Thread.ofPlatform().name(name + "-loop").unstarted(this::run);
  }

  public void start() {
    thread.start();
  }

  Thread thread() {
    return thread;
  }

  Optional<Busy> busy() {
    return busy;
  }

  @Override
  public void submit(String what, Runnable turn) {
    lock.lock();
    try {
      while (!stopped && mailbox.size() >= MAX_WAITING) {
        room.await();
      }
      if (!stopped) {
        mailbox.add(new Turn(what, turn));
        if (busy.isEmpty()) {
          work.signal();
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } finally {
      lock.unlock();
    }
  }

  @Override
  public void lend(String what, Runnable turn) {
    if (!begin(what)) {
      submit(what, turn);
      return;
    }
    try {
      turn.run();
    } finally {
      giveBack();
    }
  }

  @Override
  public EventLoop.Timer schedule(Duration delay, String what, Runnable turn) {
    long nanos = now() + Math.min(LONGEST_NANOS, TimeUnit.NANOSECONDS.convert(delay));
    lock.lock();
    try {
      Due due = new Due(nanos, ++scheduled);
      timers.put(due, new Turn(what, turn));
      work.signal();
      return () -> cancel(due);
    } finally {
      lock.unlock();
    }
  }

  @Override
  public boolean isInTurn() {
    Optional<Busy> now = busy;
    return now.isPresent() && now.get().thread().equals(Thread.currentThread());
  }

  @Override
  public void stop() {
    lock.lock();
    try {
      stopped = true;
      mailbox.clear();
      timers.clear();
      work.signal();
      room.signalAll();
    } finally {
      lock.unlock();
    }
  }

  private boolean begin(String what) {
    lock.lock();
    try {
      boolean idle = !stopped && busy.isEmpty() && mailbox.isEmpty();
      if (idle) {
        busy = Optional.of(new Busy(what, System.nanoTime(), Thread.currentThread()));
      }
      return idle;
    } finally {
      lock.unlock();
    }
  }

  private void giveBack() {
    lock.lock();
    try {
      busy = Optional.empty();
      if (!mailbox.isEmpty()) {
        work.signal();
      }
    } finally {
      lock.unlock();
    }
  }

  private void cancel(Due due) {
    lock.lock();
    try {
      timers.remove(due);
    } finally {
      lock.unlock();
    }
  }

  private void run() {
    try {
      for (Optional<Turn> turn = next(); turn.isPresent(); turn = next()) {
        turn.get().action().run();
        busy = Optional.empty();
      }
    } catch (InterruptedException e) {
      stop();
    }
  }

  /** Waits for the next event to handle. An expired timer joins the end of the queue. */
  private Optional<Turn> next() throws InterruptedException {
    lock.lock();
    try {
      while (!stopped) {
        long now = now();
        while (!timers.isEmpty() && timers.firstKey().nanos() <= now) {
          mailbox.add(timers.pollFirstEntry().getValue());
        }
        if (!mailbox.isEmpty() && busy.isEmpty()) {
          room.signal();
          busy = Optional.of(new Busy(mailbox.getFirst().what(), System.nanoTime(), thread));
          return Optional.of(mailbox.remove());
        }
        long _ =
            work.awaitNanos(timers.isEmpty() ? LONGEST_NANOS : timers.firstKey().nanos() - now);
      }
      return Optional.empty();
    } finally {
      lock.unlock();
    }
  }

  private long now() {
    return System.nanoTime() - originNanos;
  }
}

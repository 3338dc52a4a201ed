package io.systole.daemons.runtime;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/**
 * Handles a role's events one after another. A role makes all its decisions on this loop. Sockets,
 * processes and the engine run on other threads and only post events.
 *
 * <p>An event that throws ends the loop, since the role's state can no longer be trusted.
 */
public final class EventLoop implements Executor {

  /** The limit on queued events that were posted from within the loop itself. */
  public static final int MAX_OWN_WAITING = 65_536;

  private final String name;
  private final Consumer<Throwable> failed;
  private final Driver driver;
  private final Deque<Runnable> own = new ArrayDeque<>();
  private volatile boolean stopping;

  public interface Timer {

    /** Cancels the timer. If called on the loop, the timer's event is certain not to run. */
    void cancel();
  }

  /** Runs a loop's turns one at a time: a thread, or the simulator. A turn handles one event. */
  public interface Driver {

    /** Queues the handler of an event behind the earlier ones. May block if the queue is full. */
    void submit(String what, Runnable turn);

    /** Queues the handler of an event. If the loop is idle, the caller's thread may run it. */
    default void lend(String what, Runnable turn) {
      submit(what, turn);
    }

    /** Runs an event's handler after a delay. The handler may run even after a cancel. */
    Timer schedule(Duration delay, String what, Runnable turn);

    boolean isInTurn();

    void stop();
  }

  /**
   * @param failed receives the exceptions that events throw, on the loop
   */
  public EventLoop(String name, Driver driver, Consumer<Throwable> failed) {
    this.name = name;
    this.driver = driver;
    this.failed = failed;
  }

  public String name() {
    return name;
  }

  public boolean onLoop() {
    return driver.isInTurn();
  }

  @Override
  public void execute(Runnable handler) {
    post("task", handler);
  }

  /**
   * Runs {@code handler} on the loop, after all earlier events. Blocks while the mailbox is full,
   * except on the loop itself. Once the loop is stopping, nothing more is handled.
   *
   * @param what a short name of the event, for logs
   */
  public void post(String what, Runnable handler) {
    if (!onLoop()) {
      driver.submit(what, () -> turn(handler));
    } else if (own.size() < MAX_OWN_WAITING) {
      own.add(handler);
    } else {
      throw new IllegalStateException(
          name + " has posted " + MAX_OWN_WAITING + " events to itself, the last is " + what);
    }
  }

  /**
   * Runs {@code handler} as an event of the loop. If the loop is idle, the caller's thread runs it,
   * which saves waking the loop's thread. Events still run one at a time and in order. The caller
   * must hold no lock.
   */
  public void handle(String what, Runnable handler) {
    if (onLoop()) {
      post(what, handler);
    } else {
      driver.lend(what, () -> turn(handler));
    }
  }

  /** Runs {@code handler} on the loop once {@code delay} has passed. */
  public Timer after(Duration delay, String what, Runnable handler) {
    LoopTimer timer = new LoopTimer(what);
    timer.start(delay, handler);
    return timer;
  }

  /** Runs {@code handler} on the loop every {@code period}. Missed runs are not made up. */
  public Timer every(Duration period, String what, Runnable handler) {
    LoopTimer timer = new LoopTimer(what);
    timer.repeat(period, handler);
    return timer;
  }

  /**
   * Runs {@code work} on the caller's thread. If the work takes longer than {@code limit}, the loop
   * runs {@code overdue}.
   */
  public void limit(Duration limit, Runnable work, Runnable overdue) {
    Timer timer = after(limit, "time limit", overdue);
    try {
      work.run();
    } finally {
      timer.cancel();
    }
  }

  /** Ends the loop after the event that is being handled. Returns at once. */
  public void stop() {
    stopping = true;
    driver.stop();
  }

  /** Whether nothing more is handled, because the loop was stopped or an event threw. */
  public boolean isStopping() {
    return stopping;
  }

  private void turn(Runnable handler) {
    try {
      if (!stopping) {
        handler.run();
      }
      while (!stopping && !own.isEmpty()) {
        own.remove().run();
      }
    } catch (Throwable e) {
      stop();
      failed.accept(e);
    }
  }

  /** A timer that drops its event if it is cancelled while the event is queued. */
  private final class LoopTimer implements Timer {

    private final String what;
    private volatile boolean cancelled;
    private volatile Optional<Timer> scheduled = Optional.empty();

    LoopTimer(String what) {
      this.what = what;
    }

    void start(Duration delay, Runnable handler) {
      Runnable unlessCancelled =
          () -> {
            if (!cancelled) {
              handler.run();
            }
          };
      Duration ahead = delay.isNegative() ? Duration.ZERO : delay;
      scheduled = Optional.of(driver.schedule(ahead, what, () -> turn(unlessCancelled)));
    }

    void repeat(Duration period, Runnable handler) {
      start(
          period,
          () -> {
            repeat(period, handler);
            handler.run();
          });
    }

    @Override
    public void cancel() {
      cancelled = true;
      scheduled.ifPresent(Timer::cancel);
    }
  }
}

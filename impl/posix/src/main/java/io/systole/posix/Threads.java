package io.systole.posix;

import java.io.IOException;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.logging.Level;
import java.util.logging.Logger;

/**
 * Creates the threads of daemons. Creating a thread fails when the machine has no free process ids,
 * and any service on the machine can use them up. So threads for routine work are created at
 * startup and kept. If a thread for a single request can't be created, the request can be refused.
 */
public final class Threads {
  private static final int IDLE_SECONDS = 60;

  private Threads() {}

  /** The system has refused to create a thread. */
  public static final class NoThreadException extends IOException {
    private static final long serialVersionUID = 1L;

    NoThreadException(Throwable cause) {
      super("no thread can be started; the machine or the unit lacks process ids or memory", cause);
    }
  }

  /** One thread that runs tasks in their order. */
  public static ThreadPoolExecutor kept(String name) {
    return kept(name, Integer.MAX_VALUE);
  }

  /** One thread that runs tasks in order. Its queue takes at most {@code maxWaiting} tasks. */
  public static ThreadPoolExecutor kept(String name, int maxWaiting) {
    return started(
        new ThreadPoolExecutor(
            1, 1, 0, TimeUnit.SECONDS, new LinkedBlockingQueue<>(maxWaiting), named(name)));
  }

  /** Threads for scheduled tasks. A cancelled task is removed at once. */
  public static ScheduledThreadPoolExecutor timers(String name, int count) {
    ScheduledThreadPoolExecutor timers = new ScheduledThreadPoolExecutor(count, named(name));
    timers.setRemoveOnCancelPolicy(true);
    return started(timers);
  }

  /**
   * A pool that runs each task at once on its own thread, and always keeps {@code kept} threads. A
   * task fails with a {@link RejectedExecutionException} if no further thread can be created.
   */
  public static Executor pool(String name, int kept) {
    return pool(named(name), kept);
  }

  static Executor pool(ThreadFactory factory, int kept) {
    return rejecting(
        started(
            new ThreadPoolExecutor(
                kept,
                Integer.MAX_VALUE,
                IDLE_SECONDS,
                TimeUnit.SECONDS,
                new SynchronousQueue<>(),
                factory)));
  }

  /**
   * An executor for rare requests, with one thread that ends when idle. A task is rejected if the
   * thread can't be created, or if {@code maxWaiting} other tasks are waiting.
   */
  public static Executor occasional(String name, int maxWaiting) {
    ThreadPoolExecutor thread =
        new ThreadPoolExecutor(
            1,
            1,
            IDLE_SECONDS,
            TimeUnit.SECONDS,
            new LinkedBlockingQueue<>(maxWaiting),
            named(name));
    thread.allowCoreThreadTimeOut(true);
    return rejecting(thread);
  }

  private static Executor rejecting(Executor pool) {
    return task -> {
      try {
        pool.execute(task);
      } catch (OutOfMemoryError e) {
        NoThreadException none = new NoThreadException(e);
        throw new RejectedExecutionException(none.getMessage(), none);
      }
    };
  }

  /** Runs a task on a new daemon thread; throws if the system can't create one. */
  public static void start(String name, Runnable task) throws NoThreadException {
    start(named(name).newThread(task));
  }

  /** Starts a thread; throws a checked exception if the system can't create it. */
  public static void start(Thread thread) throws NoThreadException {
    try {
      thread.start();
    } catch (OutOfMemoryError e) {
      throw new NoThreadException(e);
    }
  }

  private static ThreadFactory named(String name) {
    return Thread.ofPlatform().daemon().name(name).factory();
  }

  /**
   * Starts an executor's threads. A failure is only logged, because the caller may be a static
   * initializer, and an error there would make its class unusable forever.
   */
  private static <T extends ThreadPoolExecutor> T started(T executor) {
    try {
      int _ = executor.prestartAllCoreThreads();
    } catch (OutOfMemoryError e) {
      Logger.getLogger("io.systole.threads").log(Level.FINE, "the first task tries again", e);
    }
    return executor;
  }
}

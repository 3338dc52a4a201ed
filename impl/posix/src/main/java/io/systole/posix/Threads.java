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
 * Makes the threads of daemons. The kernel refuses a thread when it has no free process id, which
 * any service on the machine can cause. So a thread for routine work is made at the start and kept,
 * and one for a single request is made in a way that lets the caller refuse that request.
 */
public final class Threads {
  private static final int IDLE_SECONDS = 60;

  private Threads() {}

  /** The system has no thread to give. */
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

  /** The same. It rejects a task while {@code maxWaiting} others wait. */
  public static ThreadPoolExecutor kept(String name, int maxWaiting) {
    return started(
        new ThreadPoolExecutor(
            1, 1, 0, TimeUnit.SECONDS, new LinkedBlockingQueue<>(maxWaiting), named(name)));
  }

  /** Threads that run tasks at their time. A cancelled task is forgotten at once. */
  public static ScheduledThreadPoolExecutor timers(String name, int count) {
    ScheduledThreadPoolExecutor timers = new ScheduledThreadPoolExecutor(count, named(name));
    timers.setRemoveOnCancelPolicy(true);
    return started(timers);
  }

  /**
   * A thread for each running task, of which {@code kept} always exist. It throws a {@link
   * RejectedExecutionException} if the system has no further one.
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
   * One thread for rare requests, which ends while it has no task. It rejects a task if the system
   * has no thread, or while {@code maxWaiting} others wait.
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

  /** Starts a daemon thread for one request. */
  public static void start(String name, Runnable task) throws NoThreadException {
    start(named(name).newThread(task));
  }

  /** Starts a thread for one request. */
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

  /** A failure here would spoil the class that has the executor as a constant, for good. */
  private static <T extends ThreadPoolExecutor> T started(T executor) {
    try {
      int _ = executor.prestartAllCoreThreads();
    } catch (OutOfMemoryError e) {
      Logger.getLogger("io.systole.threads").log(Level.FINE, "the first task tries again", e);
    }
    return executor;
  }
}

package io.systole.coordination.etcd;

import io.systole.coordination.store.StoreError;
import io.systole.coordination.store.StoreException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/** A thread for work that would hold up the server. It exists while it has tasks. */
final class Worker {
  private final Executor thread;

  /** A computation that may refuse. */
  @FunctionalInterface
  interface Task<T> {
    T run() throws StoreException;
  }

  Worker(String name, int maxWaiting) {
    this.thread =
        new ThreadPoolExecutor(
            0,
            1,
            1,
            TimeUnit.MINUTES,
            new LinkedBlockingQueue<>(maxWaiting),
            Thread.ofPlatform().daemon().name(name).factory());
  }

  /** The result fails as busy if too many tasks wait. */
  <T> CompletableFuture<T> run(Task<T> task) {
    try {
      return CompletableFuture.supplyAsync(() -> unchecked(task), thread);
    } catch (RejectedExecutionException e) {
      return CompletableFuture.failedFuture(new StoreException(StoreError.BUSY));
    }
  }

  /** Runs a task on this thread, within a stage of a future. */
  static <T> T unchecked(Task<T> task) {
    try {
      return task.run();
    } catch (StoreException e) {
      throw new CompletionException(e);
    }
  }
}

package io.systole.coordination.etcd;

import io.systole.coordination.store.StoreError;
import io.systole.coordination.store.StoreException;
import io.systole.posix.Threads;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;

/** A thread for work that would hold up the server. It exists while it has tasks. */
final class Worker {
  private final Executor thread;

  /** A computation that may refuse. */
  @FunctionalInterface
  interface Task<T> {
    T run() throws StoreException;
  }

  Worker(String name, int maxWaiting) {
    this.thread = Threads.occasional(name, maxWaiting);
  }

  /** The result fails as busy if too many tasks wait, or if the system has no thread. */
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

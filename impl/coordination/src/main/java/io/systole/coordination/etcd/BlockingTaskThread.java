package io.systole.coordination.etcd;

import io.systole.coordination.store.StoreError;
import io.systole.coordination.store.StoreException;
import io.systole.posix.Threads;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;

/** A thread for work that would block the server's thread. It exists only while it has tasks. */
final class BlockingTaskThread {
  private final Executor thread;

  @FunctionalInterface
  interface Task<T> {
    T run() throws StoreException;
  }

  BlockingTaskThread(String name, int maxWaiting) {
    this.thread = Threads.occasional(name, maxWaiting);
  }

  /** Runs a task. The future fails as busy if too many tasks wait, or no thread can be started. */
  <T> CompletableFuture<T> run(Task<T> task) {
    try {
      return CompletableFuture.supplyAsync(() -> unchecked(task), thread);
    } catch (RejectedExecutionException e) {
      return CompletableFuture.failedFuture(new StoreException(StoreError.BUSY));
    }
  }

  /** Runs a task on the calling thread, and wraps its checked exception for use in a future. */
  static <T> T unchecked(Task<T> task) {
    try {
      return task.run();
    } catch (StoreException e) {
      throw new CompletionException(e);
    }
  }
}

package io.systole.cluster.jgroups;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Queues the tasks that one thread runs. Adding a message blocks while too many are queued, which
 * slows down a fast sender. Adding any other task never blocks: the thread also queues tasks for
 * itself, and would deadlock.
 */
final class ThreadTaskQueue {

  private static final int MAX_MESSAGES = 10_000;

  private final BlockingQueue<Runnable> letters = new LinkedBlockingQueue<>();
  private final Deque<Runnable> own = new ArrayDeque<>();
  private final Semaphore room = new Semaphore(MAX_MESSAGES);
  private volatile @Nullable Thread reader;

  void readBy(Thread thread) {
    reader = thread;
  }

  boolean isReader() {
    return Thread.currentThread().equals(reader);
  }

  void add(Runnable letter) {
    if (isReader()) {
      own.add(letter);
    } else {
      letters.add(letter);
    }
  }

  /** Adds a task that handles a message. It blocks while the queue is full. */
  void addMessage(Runnable letter) {
    room.acquireUninterruptibly();
    letters.add(() -> {
      room.release();
      letter.run();
    });
  }

  /** Unblocks the threads that wait to add a message. Call it when the reading thread ends. */
  void open() {
    room.release(MAX_MESSAGES);
  }

  @Nullable Runnable next(Duration wait) throws InterruptedException {
    Runnable first = own.poll();
    return first != null ? first : letters.poll(wait.toNanos(), TimeUnit.NANOSECONDS);
  }
}

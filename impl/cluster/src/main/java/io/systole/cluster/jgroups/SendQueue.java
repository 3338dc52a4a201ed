package io.systole.cluster.jgroups;

import io.systole.cluster.SendLimiter;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import org.jgroups.Address;
import org.jspecify.annotations.Nullable;

/**
 * The queue of outgoing messages. The engine's own thread never blocks when it adds a message,
 * because that would stop all sending. Other threads call {@link #awaitRoom} first.
 */
final class SendQueue {

  /** The queue's capacity. A node that exceeds it cannot keep up with its cluster. */
  static final int HARD_LIMIT = 50_000;

  private final ReentrantLock lock = new ReentrantLock();
  private final Condition changed = lock.newCondition();
  private final Deque<Letter> letters = new ArrayDeque<>();
  private final SendLimiter limiter = new SendLimiter();
  private boolean open = true;

  /** An outgoing message for one node, or for all nodes if {@code to} is null. */
  static final class Letter {

    private final @Nullable Address to;
    private final byte[] bytes;

    private Letter(@Nullable Address to, byte[] bytes) {
      this.to = to;
      this.bytes = bytes;
    }

    @Nullable Address to() {
      return to;
    }

    byte[] bytes() {
      return bytes;
    }
  }

  boolean add(@Nullable Address to, byte[] bytes) {
    lock.lock();
    try {
      if (letters.size() >= HARD_LIMIT) {
        return false;
      }
      letters.add(new Letter(to, bytes));
      limiter.enterAtOnce();
      changed.signalAll();
      return true;
    } finally {
      lock.unlock();
    }
  }

  /** Counts the messages that wait elsewhere for a view as queued, so senders block sooner. */
  void hold(int messages) {
    limiter.hold(messages);
  }

  void awaitRoom() {
    limiter.awaitRoom();
  }

  /** Waits for the next message. Returns null once the queue is closed. */
  @Nullable Letter take() {
    lock.lock();
    try {
      while (open && letters.isEmpty()) {
        changed.awaitUninterruptibly();
      }
      if (!open) {
        return null;
      }
      limiter.left();
      return letters.remove();
    } finally {
      lock.unlock();
    }
  }

  void close() {
    lock.lock();
    try {
      open = false;
      limiter.open();
      changed.signalAll();
    } finally {
      lock.unlock();
    }
  }
}

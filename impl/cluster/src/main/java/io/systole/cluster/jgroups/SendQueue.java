package io.systole.cluster.jgroups;

import io.systole.cluster.SendLimiter;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import org.jgroups.Address;
import org.jspecify.annotations.Nullable;

/**
 * Messages that wait to be sent. The engine's own thread never waits when it adds one, because
 * nothing is sent while that thread stands still. Other threads call {@link #awaitRoom} first.
 */
final class SendQueue {

  /** With more messages than this the node cannot follow its cluster. */
  static final int HARD_LIMIT = 50_000;

  private final ReentrantLock lock = new ReentrantLock();
  private final Condition changed = lock.newCondition();
  private final Deque<Letter> letters = new ArrayDeque<>();
  private final SendLimiter limiter = new SendLimiter();
  private boolean open = true;

  /** Bytes for one node, or for all if {@code to} is null. */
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

  /** Queues a message. Returns false if the queue is full. */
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

  /** Sets how many more messages wait for a view to be complete, to be sent then. */
  void hold(int messages) {
    limiter.hold(messages);
  }

  /** Waits while there are too many messages to send. */
  void awaitRoom() {
    limiter.awaitRoom();
  }

  /** The next letter, or null once the outbox is closed. */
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

  /** Ends all waiting. */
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

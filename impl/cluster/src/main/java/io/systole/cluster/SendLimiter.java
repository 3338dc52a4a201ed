package io.systole.cluster;

import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Blocks senders while too many messages are queued for sending. The threads that empty the queue
 * must not block, so they use methods that never wait.
 */
public final class SendLimiter {

  /** Senders block while this many messages are queued. */
  public static final int SOFT_LIMIT = 2_000;

  private final ReentrantLock lock = new ReentrantLock();
  private final Condition changed = lock.newCondition();
  private int entered;
  private int held;
  private boolean limiting = true;

  /** Blocks while too many messages are queued, and then counts one more queued message. */
  public void enter() {
    lock.lock();
    try {
      awaitRoomLocked();
      entered++;
    } finally {
      lock.unlock();
    }
  }

  /** Blocks while too many messages are queued for sending. */
  public void awaitRoom() {
    lock.lock();
    try {
      awaitRoomLocked();
    } finally {
      lock.unlock();
    }
  }

  private void awaitRoomLocked() {
    while (limiting && entered + held >= SOFT_LIMIT) {
      changed.awaitUninterruptibly();
    }
  }

  /** Counts one more message without blocking, for a sender that must not wait. */
  public void enterAtOnce() {
    lock.lock();
    try {
      entered++;
    } finally {
      lock.unlock();
    }
  }

  /** Records that one queued message has been sent, or has moved to another queue. */
  public void left() {
    lock.lock();
    try {
      entered--;
      changed.signalAll();
    } finally {
      lock.unlock();
    }
  }

  /** Sets how many messages wait in the engine's other queues. They count toward SOFT_LIMIT. */
  public void hold(int messages) {
    lock.lock();
    try {
      if (held != messages) {
        held = messages;
        changed.signalAll();
      }
    } finally {
      lock.unlock();
    }
  }

  /** Releases all blocked senders, and turns the limit off permanently. */
  public void open() {
    lock.lock();
    try {
      limiting = false;
      changed.signalAll();
    } finally {
      lock.unlock();
    }
  }
}

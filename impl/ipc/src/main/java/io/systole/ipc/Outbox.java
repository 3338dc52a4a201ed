package io.systole.ipc;

import com.google.common.collect.HashMultiset;
import com.google.common.collect.Multiset;
import io.systole.xml.Element;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;

/**
 * The queue of messages for one peer. A message with a key replaces the older message with that key
 * and goes to the end, so the peer never receives newer state before older state.
 */
final class Outbox {

  /** The most queued changes per document. Beyond that, sending the whole document is cheaper. */
  static final int MAX_CHANGES = 64;

  private final int maxQueued;
  private final ReentrantLock lock = new ReentrantLock();
  private final Condition changed = lock.newCondition();
  private final Map<Object, Message> waiting = new LinkedHashMap<>();
  private final Multiset<String> changes = HashMultiset.create();
  private int keyless;
  private boolean ended;

  /** A queued message. {@code written} runs after it is written, but not if it is dropped. */
  record Message(Element content, Runnable written) {}

  enum Offer {
    TAKEN,
    FULL,
    ENDED
  }

  Outbox(int maxQueued) {
    this.maxQueued = maxQueued;
  }

  Offer offer(Message message) {
    lock.lock();
    try {
      if (ended) {
        return Offer.ENDED;
      }
      if (keyless >= maxQueued) {
        return Offer.FULL;
      }
      keyless++;
      waiting.put(new Object(), message);
      changed.signal();
      return Offer.TAKEN;
    } finally {
      lock.unlock();
    }
  }

  /** Queues a message even if the queue is full, and drops any older message with the same key. */
  void offerLatest(String key, Message message) {
    lock.lock();
    try {
      if (!ended) {
        waiting.remove(key);
        waiting.put(key, message);
        changed.signal();
      }
    } finally {
      lock.unlock();
    }
  }

  /**
   * Queues a change of a document, such as a CIB patchset. If 64 changes of the document are
   * waiting, queues the whole document instead. Neither counts toward {@code maxQueued}.
   */
  void offerChange(String key, String family, Message change, Supplier<Message> whole) {
    lock.lock();
    try {
      if (ended) {
        return;
      }
      if (changes.count(family) < MAX_CHANGES) {
        changes.add(family);
        waiting.put(new Object(), change);
      } else {
        waiting.remove(key);
        waiting.put(key, whole.get());
      }
      changed.signal();
    } finally {
      lock.unlock();
    }
  }

  /** Accepts no more messages. Queued messages are still sent. */
  void end() {
    lock.lock();
    try {
      ended = true;
      changed.signal();
    } finally {
      lock.unlock();
    }
  }

  void endWith(Message last) {
    lock.lock();
    try {
      if (!ended) {
        ended = true;
        waiting.clear();
        waiting.put(new Object(), last);
        changed.signal();
      }
    } finally {
      lock.unlock();
    }
  }

  /** Waits for messages and takes all; empty when the outbox has ended and is drained. */
  List<Message> take() throws InterruptedException {
    lock.lock();
    try {
      while (waiting.isEmpty() && !ended) {
        changed.await();
      }
      List<Message> taken = new ArrayList<>(waiting.values());
      waiting.clear();
      changes.clear();
      keyless = 0;
      return taken;
    } finally {
      lock.unlock();
    }
  }
}

package io.systole.testing.roles;

import com.google.common.collect.ImmutableList;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/** A queue of values that other threads pass to a test. */
public final class Inbox<T> {

  private final BlockingQueue<T> queue = new LinkedBlockingQueue<>();

  public void add(T item) {
    queue.add(item);
  }

  /** Waits for the next item. */
  public T next() throws InterruptedException {
    T item = queue.poll(Timeouts.HANG.toSeconds(), TimeUnit.SECONDS);
    if (item == null) {
      throw new AssertionError("nothing came within " + Timeouts.HANG);
    }
    return item;
  }

  /** Waits for the next item of that kind, and drops the items before it. */
  public <K extends T> K next(Class<K> kind) throws InterruptedException {
    return kind.cast(next(kind::isInstance));
  }

  /** Waits for the next item that is as wanted, and drops the items before it. */
  public T next(Predicate<T> wanted) throws InterruptedException {
    T item = next();
    while (!wanted.test(item)) {
      item = next();
    }
    return item;
  }

  /** The items that have arrived and were not taken. */
  public ImmutableList<T> waiting() {
    return ImmutableList.copyOf(queue);
  }
}

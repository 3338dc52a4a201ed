package io.systole.daemons.local;

import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/** A queue of values that other threads pass to a test. */
public final class Inbox<T> {

  private static final long PATIENCE_SECONDS = 10;

  private final BlockingQueue<T> queue = new LinkedBlockingQueue<>();

  public void add(T item) {
    queue.add(item);
  }

  /** The next item, which has to come before long. */
  public T next() throws InterruptedException {
    T item = queue.poll(PATIENCE_SECONDS, TimeUnit.SECONDS);
    if (item == null) {
      throw new AssertionError("nothing came within " + PATIENCE_SECONDS + " s");
    }
    return item;
  }

  /** The next item of that kind; others before it are passed over. */
  public <K extends T> K next(Class<K> kind) throws InterruptedException {
    T item = next();
    return kind.isInstance(item) ? kind.cast(item) : next(kind);
  }
}

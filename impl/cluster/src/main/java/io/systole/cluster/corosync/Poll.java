package io.systole.cluster.corosync;

import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;
import static java.lang.foreign.ValueLayout.JAVA_SHORT;

import io.systole.posix.Library;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;

/** Waits for file descriptors that are not the JVM's own. One thread waits; any may wake it up. */
final class Poll implements AutoCloseable {

  private static final int POLLFD_BYTES = 8;
  private static final int REVENTS = 6;
  private static final short POLLIN = 1;
  private static final int EFD_CLOEXEC_NONBLOCK = 02000000 | 04000;

  private static final Library LIBC = Library.standard();
  private static final WordFunction POLL = new WordFunction(LIBC, "poll");
  private static final WordFunction EVENTFD = new WordFunction(LIBC, "eventfd");
  private static final WordFunction READ = new WordFunction(LIBC, "read");
  private static final WordFunction WRITE = new WordFunction(LIBC, "write");
  private static final WordFunction CLOSE = new WordFunction(LIBC, "close");

  private final Arena arena = Arena.ofShared();
  private final MemorySegment one = arena.allocate(JAVA_LONG);
  private final MemorySegment counter = arena.allocate(JAVA_LONG);
  private final int wakeup;
  private boolean open = true;

  Poll() throws CorosyncException {
    one.set(JAVA_LONG, 0, 1);
    wakeup = EVENTFD.call(0, EFD_CLOEXEC_NONBLOCK);
    if (wakeup < 0) {
      arena.close();
      throw new CorosyncException("this process has no file descriptor left; raise its limit");
    }
  }

  /**
   * Waits until one of {@code fds} is readable or broken, someone wakes it up, or time is over.
   *
   * @param millis -1 is without end
   * @return for each of {@code fds}, whether there is something to do
   */
  boolean[] await(int[] fds, int millis) {
    boolean[] ready = new boolean[fds.length];
    try (Arena call = Arena.ofConfined()) {
      MemorySegment set = call.allocate((fds.length + 1L) * POLLFD_BYTES, Integer.BYTES);
      for (int i = 0; i <= fds.length; i++) {
        set.set(JAVA_INT, (long) i * POLLFD_BYTES, i < fds.length ? fds[i] : wakeup);
        set.set(JAVA_SHORT, (long) i * POLLFD_BYTES + Integer.BYTES, POLLIN);
      }
      if (POLL.call(set.address(), fds.length + 1L, millis) <= 0) {
        // Time is over, or a signal came: whoever waits looks again.
        return ready;
      }
      for (int i = 0; i < fds.length; i++) {
        ready[i] = set.get(JAVA_SHORT, (long) i * POLLFD_BYTES + REVENTS) != 0;
      }
      if (set.get(JAVA_SHORT, (long) fds.length * POLLFD_BYTES + REVENTS) != 0) {
        int _ = READ.call(wakeup, counter.address(), Long.BYTES);
      }
      return ready;
    }
  }

  /** Ends the present wait, or the next one at once. */
  synchronized void wakeUp() {
    if (!open) {
      return;
    }
    int _ = WRITE.call(wakeup, one.address(), Long.BYTES);
  }

  @Override
  public synchronized void close() {
    if (!open) {
      return;
    }
    open = false;
    int _ = CLOSE.call(wakeup);
    arena.close();
  }
}

package io.systole.cluster.corosync;

import io.systole.posix.NativeLibrary;
import java.lang.foreign.Arena;
import java.nio.ByteBuffer;

/** Waits for file descriptors of native libraries. One thread waits; any thread may wake it. */
final class FileDescriptorPoller implements AutoCloseable {

  private static final int POLLFD_BYTES = 8;
  private static final int REVENTS = 6;
  private static final short POLLIN = 1;
  private static final int EFD_CLOEXEC_NONBLOCK = 02000000 | 04000;

  private static final NativeLibrary LIBC = NativeLibrary.standard();
  private static final NativeFunction POLL = new NativeFunction(LIBC, "poll");
  private static final NativeFunction EVENTFD = new NativeFunction(LIBC, "eventfd");
  private static final NativeFunction READ = new NativeFunction(LIBC, "read");
  private static final NativeFunction WRITE = new NativeFunction(LIBC, "write");
  private static final NativeFunction CLOSE = new NativeFunction(LIBC, "close");

  private final Arena arena = Arena.ofShared();
  private final NativeBuffer one = NativeBuffer.of(arena, Long.BYTES);
  private final NativeBuffer counter = NativeBuffer.of(arena, Long.BYTES);
  private NativeBuffer set = NativeBuffer.of(arena, POLLFD_BYTES);
  private final int wakeup;
  private boolean open = true;

  FileDescriptorPoller() throws CorosyncException {
    one.bytes().putLong(0, 1);
    wakeup = EVENTFD.call(0, EFD_CLOEXEC_NONBLOCK);
    if (wakeup < 0) {
      arena.close();
      throw new CorosyncException("this process has no file descriptor left; raise its limit");
    }
  }

  /**
   * Waits until one of {@code fds} is readable or broken, until a wake-up, or until the timeout.
   *
   * @param millis the timeout, or -1 for no timeout
   * @return for each of {@code fds}, whether it is readable or broken
   */
  boolean[] await(int[] fds, int millis) {
    boolean[] ready = new boolean[fds.length];
    int last = fds.length * POLLFD_BYTES;
    if (set.bytes().capacity() <= last) {
      set = NativeBuffer.of(arena, 2 * last);
    }
    ByteBuffer entries = set.bytes();
    for (int i = 0; i <= fds.length; i++) {
      entries.putInt(i * POLLFD_BYTES, i < fds.length ? fds[i] : wakeup);
      entries.putShort(i * POLLFD_BYTES + Integer.BYTES, POLLIN);
    }
    if (POLL.call(set.address(), fds.length + 1L, millis) <= 0) {
      // A timeout or a signal: nothing is ready, and the caller polls again.
      return ready;
    }
    for (int i = 0; i < fds.length; i++) {
      ready[i] = entries.getShort(i * POLLFD_BYTES + REVENTS) != 0;
    }
    if (entries.getShort(last + REVENTS) != 0) {
      int _ = READ.call(wakeup, counter.address(), Long.BYTES);
    }
    return ready;
  }

  /** Ends the current wait. If no thread is waiting, the next wait ends at once. */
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

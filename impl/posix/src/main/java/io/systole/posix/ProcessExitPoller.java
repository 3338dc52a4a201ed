package io.systole.posix;

import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;
import static java.lang.foreign.ValueLayout.JAVA_SHORT;

import com.google.common.collect.ImmutableList;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Waits for the end of any of many processes, which need not be children. Each process costs a
 * descriptor, and no processor time. Not thread-safe, except for {@link #wake}.
 *
 * <p>Source: pidfd_open(2), eventfd(2), poll(2).
 *
 * @param <K> the key by which the caller identifies a process
 */
public final class ProcessExitPoller<K> {
  private static final int CLOEXEC_AND_NONBLOCK = 0x80800;
  private static final short POLLIN = 1;
  private static final int POLLFD_BYTES = 8;
  private static final int EVENTS_AT = 4;
  private static final int RETURNED_AT = 6;

  private final int bell;
  private final Map<K, Integer> descriptors = new LinkedHashMap<>();

  /**
   * Opens an eventfd for waking the poller. It stays open for as long as this process lives.
   *
   * @throws IOException if the system can't watch processes
   */
  public ProcessExitPoller() throws IOException {
    if (!NativeSpawnFunctions.exist()) {
      throw new IOException("watching processes needs Linux 5.3 and glibc 2.34");
    }
    bell = NativeSpawnFunctions.EVENTFD.call(0, CLOEXEC_AND_NONBLOCK);
    if (bell < 0) {
      throw new IOException("there is no free file descriptor");
    }
  }

  /**
   * Begins to watch a process. Returns false if the process is gone, or its id was reused.
   *
   * @throws IOException if there is no free descriptor
   */
  public boolean add(K key, long pid, long startTicks) throws IOException {
    remove(key);
    int descriptor = NativeSpawnFunctions.openProcess(pid);
    if (descriptor >= 0) {
      descriptors.put(key, descriptor);
    }
    Optional<ProcessStatus> status = Optional.empty();
    try {
      status = ProcessStatus.of(pid).filter(now -> now.startTicks() == startTicks);
    } finally {
      if (status.isEmpty()) {
        remove(key);
      }
    }
    if (status.isPresent() && descriptor < 0) {
      throw new IOException("process " + pid + " can't be opened");
    }
    return status.isPresent();
  }

  public void remove(K key) {
    Integer descriptor = descriptors.remove(key);
    if (descriptor != null) {
      int _ = NativeSpawnFunctions.CLOSE.call(descriptor);
    }
  }

  public int size() {
    return descriptors.size();
  }

  /** Makes the running or the next {@code await} return at once. Any thread may call this. */
  public void wake() {
    try (Arena arena = Arena.ofConfined()) {
      int _ =
          NativeSpawnFunctions.WRITE.call(
              bell, arena.allocateFrom(JAVA_LONG, 1).address(), Long.BYTES);
    }
  }

  /**
   * Waits until at least one watched process ends. Returns the keys of the ended processes, and
   * stops watching them. The wait may end early, with an empty list.
   *
   * @param timeoutMillis the longest wait; negative to wait until a process ends or {@link #wake}
   */
  public ImmutableList<K> await(int timeoutMillis) {
    List<K> keys = List.copyOf(descriptors.keySet());
    ImmutableList.Builder<K> ended = ImmutableList.builder();
    try (Arena arena = Arena.ofConfined()) {
      MemorySegment table = arena.allocate((keys.size() + 1L) * POLLFD_BYTES, Long.BYTES);
      long at = 0;
      for (int descriptor : descriptors.values()) {
        at = put(table, at, descriptor);
      }
      long _ = put(table, at, bell);
      int _ = NativeSpawnFunctions.POLL.call(table.address(), keys.size() + 1L, timeoutMillis);
      int _ = NativeSpawnFunctions.READ.call(bell, arena.allocate(JAVA_LONG).address(), Long.BYTES);
      for (int i = 0; i < keys.size(); i++) {
        if (table.get(JAVA_SHORT, (long) i * POLLFD_BYTES + RETURNED_AT) != 0) {
          remove(keys.get(i));
          ended.add(keys.get(i));
        }
      }
    }
    return ended.build();
  }

  private static long put(MemorySegment table, long at, int descriptor) {
    table.set(JAVA_INT, at, descriptor);
    table.set(JAVA_SHORT, at + EVENTS_AT, POLLIN);
    return at + POLLFD_BYTES;
  }
}

package io.systole.posix;

import static java.lang.foreign.ValueLayout.JAVA_BYTE;
import static java.lang.foreign.ValueLayout.JAVA_INT;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.util.OptionalInt;
import java.util.concurrent.TimeUnit;

/** A child process from {@link ProcessSpawner}. {@code isAlive} reaps the child once it ends. */
final class SpawnedProcess extends Process {
  private static final int WNOHANG = 1;
  private static final int SIGKILL = 9;
  private static final int SIGNAL_BITS = 0x7f;

  /** Reported if other code has reaped the child, whose exit code is then lost. Means failure. */
  private static final int UNKNOWN_STATUS = 255;

  /** {@code waitFor} checks for an interrupt at least this often. */
  private static final int LONGEST_POLL_MILLIS = 100;

  private final int pid;
  private final Pipe output;
  private final Pipe errors;
  private OptionalInt status = OptionalInt.empty();

  SpawnedProcess(int pid, int output, int errors) {
    this.pid = pid;
    this.output = new Pipe(output);
    this.errors = new Pipe(errors);
  }

  @Override
  public long pid() {
    return pid;
  }

  @Override
  public OutputStream getOutputStream() {
    return OutputStream.nullOutputStream();
  }

  @Override
  public InputStream getInputStream() {
    return output;
  }

  @Override
  public InputStream getErrorStream() {
    return errors;
  }

  @Override
  public int waitFor() throws InterruptedException {
    boolean _ = waitFor(Long.MAX_VALUE, TimeUnit.NANOSECONDS);
    return exitValue();
  }

  @Override
  public boolean waitFor(long timeout, TimeUnit unit) throws InterruptedException {
    long begun = System.nanoTime();
    for (long left = unit.toNanos(timeout);
        left > 0 && isAlive();
        left = unit.toNanos(timeout) - (System.nanoTime() - begun)) {
      if (Thread.interrupted()) {
        throw new InterruptedException();
      }
      // Without a free file descriptor, openProcess fails and isReadable waits its full timeout.
      // The loop then notices the child's end up to 100 ms late.
      int end = NativeSpawnFunctions.openProcess(pid);
      boolean _ =
          NativeSpawnFunctions.isReadable(
              end, Math.clamp(TimeUnit.NANOSECONDS.toMillis(left), 1, LONGEST_POLL_MILLIS));
      int _ = NativeSpawnFunctions.CLOSE.call(end);
    }
    return !isAlive();
  }

  @Override
  public synchronized boolean isAlive() {
    if (status.isEmpty()) {
      try (Arena arena = Arena.ofConfined()) {
        MemorySegment word = arena.allocate(JAVA_INT);
        int reaped = NativeSpawnFunctions.WAITPID.call(pid, word.address(), WNOHANG);
        if (reaped != 0) {
          status =
              OptionalInt.of(reaped == pid ? asInShell(word.get(JAVA_INT, 0)) : UNKNOWN_STATUS);
        }
      }
    }
    return status.isEmpty();
  }

  @Override
  public synchronized int exitValue() {
    if (isAlive()) {
      throw new IllegalThreadStateException("process " + pid + " has not ended");
    }
    return status.orElseThrow();
  }

  @Override
  public boolean supportsNormalTermination() {
    return false;
  }

  /** Kills the child, and leaves its output readable. Its pid is not reused before it is reaped. */
  @Override
  public synchronized void destroy() {
    if (isAlive()) {
      int _ = NativeSpawnFunctions.KILL.call(pid, SIGKILL);
    }
  }

  private static int asInShell(int word) {
    return (word & SIGNAL_BITS) == 0 ? (word >> 8) & 0xff : 128 + (word & SIGNAL_BITS);
  }

  /** The read end of a pipe. Not thread-safe. */
  private static final class Pipe extends InputStream {
    private static final int CHUNK = 8192;

    private int descriptor;
    private ByteArrayInputStream taken = new ByteArrayInputStream(new byte[0]);

    Pipe(int descriptor) {
      this.descriptor = descriptor;
    }

    @Override
    public int available() throws IOException {
      return (NativeSpawnFunctions.isReadable(descriptor, 0) ? filled() : taken).available();
    }

    @Override
    public int read() throws IOException {
      return filled().read();
    }

    @Override
    public int read(byte[] into, int offset, int length) throws IOException {
      return length == 0 ? 0 : filled().read(into, offset, length);
    }

    @Override
    public void close() {
      int _ = NativeSpawnFunctions.CLOSE.call(descriptor);
      descriptor = -1;
    }

    private ByteArrayInputStream filled() throws IOException {
      if (taken.available() == 0) {
        try (Arena arena = Arena.ofConfined()) {
          MemorySegment bytes = arena.allocate(CHUNK);
          int count = NativeSpawnFunctions.READ.call(descriptor, bytes.address(), CHUNK);
          if (count < 0) {
            throw new IOException("the output of a process can't be read");
          }
          taken = new ByteArrayInputStream(bytes.asSlice(0, count).toArray(JAVA_BYTE));
        }
      }
      return taken;
    }
  }
}

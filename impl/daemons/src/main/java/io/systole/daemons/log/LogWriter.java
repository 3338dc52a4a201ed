package io.systole.daemons.log;

import com.google.common.util.concurrent.Uninterruptibles;
import io.systole.node.disk.Disk;
import io.systole.posix.Threads;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.logging.Handler;
import java.util.logging.Level;
import java.util.logging.LogRecord;

/**
 * Writes a log on a separate thread, so that a hanging disk stops no daemon. A caller normally
 * waits until its line is written, so that a crash loses nothing. While the thread is behind,
 * callers do not wait. Lost lines are counted, and their number is logged when writes work again.
 */
final class LogWriter extends Handler {

  /** How long a call that logs waits for its line to be written. */
  static final Duration PATIENCE = Duration.ofMillis(250);

  /** The bytes that may wait for the disk. */
  static final int MAX_WAITING_BYTES = 1 << 20;

  private final Disk.Work<OutputStream> opener;
  private final ExecutorService thread = Threads.kept("log");
  private final Semaphore room = new Semaphore(MAX_WAITING_BYTES);
  private final AtomicLong lost = new AtomicLong();
  private volatile boolean late;

  /** The open log. Only the writer's thread uses this field. */
  private Optional<OutputStream> out = Optional.empty();

  /** Writes to the stream from {@code opener}. If opening fails, the next line tries again. */
  LogWriter(Disk.Work<OutputStream> opener) {
    this.opener = opener;
    setFormatter(new LogSetup.Line());
  }

  @Override
  public void publish(LogRecord record) {
    if (!isLoggable(record)) {
      return;
    }
    byte[] line = bytes(record);
    int size = Math.min(line.length, MAX_WAITING_BYTES);
    if (!room.tryAcquire(size)) {
      lost.incrementAndGet();
      return;
    }
    Future<?> written =
        thread.submit(() -> {
          write(line);
          room.release(size);
        });
    if (!late || room.availablePermits() + size >= MAX_WAITING_BYTES) {
      late = !await(written);
    }
  }

  @Override
  public void flush() {
    boolean _ = await(thread.submit(() -> {}));
  }

  @Override
  public void close() {
    // Stay open: a process writes its last lines after its handlers are closed.
  }

  private void write(byte[] line) {
    try {
      if (out.isEmpty()) {
        out = Optional.of(opener.run());
      }
      long missing = lost.get();
      if (missing > 0) {
        LogRecord notice = new LogRecord(Level.WARNING, missing + " lines of this log were lost");
        notice.setLoggerName("log");
        out.get().write(bytes(notice));
        lost.addAndGet(-missing);
      }
      out.get().write(line);
    } catch (IOException e) {
      // Only count the line as lost. The log folder's health check reports the cause.
      lost.incrementAndGet();
    }
  }

  private byte[] bytes(LogRecord record) {
    return getFormatter().format(record).getBytes(StandardCharsets.UTF_8);
  }

  private static boolean await(Future<?> written) {
    try {
      var _ = Uninterruptibles.getUninterruptibly(written, PATIENCE);
      return true;
    } catch (TimeoutException e) {
      return false;
    } catch (ExecutionException e) {
      throw new IllegalStateException("the log's writer has failed", e);
    }
  }
}

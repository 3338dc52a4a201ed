package io.systole.daemons.snapshots;

import io.systole.cib.Cib;
import io.systole.cib.options.OptionValues;
import io.systole.daemons.runtime.Platform;
import io.systole.daemons.runtime.RoleContext;
import io.systole.node.snapshots.Snapshot;
import io.systole.node.snapshots.SnapshotCodec;
import io.systole.node.snapshots.SnapshotFiles;
import io.systole.node.snapshots.SnapshotKind;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import java.util.logging.Logger;

/**
 * Stores snapshots of the CIB. One worker packs (encodes) the snapshots into bytes, and a second
 * worker writes the files. So a hanging disk holds up only bytes, not parsed CIBs. Both queues are
 * bounded, and a snapshot is dropped if a queue is full. Any thread may call the methods. They
 * never throw, and only {@link #close} blocks.
 */
final class SnapshotWriter implements AutoCloseable {

  /** The most CIBs that wait to be encoded. They share most of their XML elements in memory. */
  static final int MAX_UNPACKED = 16;

  /** The most bytes that may wait for the disk. A larger snapshot is never stored. */
  static final int MAX_WAITING_BYTES = 8 << 20;

  /** The least size charged to the disk queue per task, so that small tasks cannot pile up. */
  static final int TASK_BYTES = 16 << 10;

  /** How long a daemon that ends waits for the last snapshots. */
  static final Duration LAST_WRITES = Duration.ofSeconds(2);

  private final Platform platform;
  private final Logger log;
  private final SnapshotFiles files;
  private final Platform.Worker packer;
  private final Platform.Worker disk;
  private final AtomicInteger unpacked = new AtomicInteger();
  private final AtomicLong waitingBytes = new AtomicLong();

  /** The number of snapshots lost since the last file was written. */
  private final AtomicLong lost = new AtomicLong();

  /** Guarded by this object's lock. */
  private boolean closed;

  @FunctionalInterface
  private interface Task {
    void run() throws IOException;
  }

  SnapshotWriter(RoleContext context) {
    this.platform = context.platform();
    this.log = context.log();
    this.files = new SnapshotFiles(platform.disk(), context.configuration().state());
    this.packer = platform.worker("snapshot-pack");
    this.disk = platform.worker("snapshot-disk");
  }

  /**
   * Stores a CIB as a snapshot, within the limits that the CIB's own options set.
   *
   * @param millis the CIB's time, in milliseconds since 1970
   * @param summary called later on a worker thread, in the order of the calls of this method. If it
   *     returns empty, the CIB is not stored
   */
  synchronized void offer(
      SnapshotKind series, long millis, Cib cib, Supplier<Optional<Snapshot.Summary>> summary) {
    if (closed) {
      return;
    }
    if (unpacked.get() >= MAX_UNPACKED) {
      lose("they come faster than they are packed");
      return;
    }
    unpacked.incrementAndGet();
    packer.execute(() -> {
      attempt(() -> pack(series, millis, cib, summary.get()));
      unpacked.decrementAndGet();
    });
  }

  /** Waits at most {@link #LAST_WRITES} for the queued snapshots to be written. */
  @Override
  public void close() {
    synchronized (this) {
      if (closed) {
        return;
      }
      closed = true;
      packer.execute(disk::close);
      packer.close();
    }
    Duration end = platform.elapsed().plus(LAST_WRITES);
    if (!packer.awaitEnd(LAST_WRITES) || !disk.awaitEnd(end.minus(platform.elapsed()))) {
      log.warning(
          "the last plans and states were not written within "
              + LAST_WRITES.toSeconds()
              + " s, so 'why --at' may lack them");
    }
  }

  private void pack(SnapshotKind series, long millis, Cib cib, Optional<Snapshot.Summary> summary)
      throws IOException {
    if (summary.isEmpty()) {
      return;
    }
    OptionValues options = cib.options(summary.get().nowSeconds());
    if (options.number(series.limit()) == 0) {
      enqueue(0, () -> files.prune(options));
      return;
    }
    byte[] packed = SnapshotCodec.pack(new Snapshot(summary.get(), cib.root()));
    enqueue(
        packed.length,
        () -> {
          files.add(series, millis, packed, options);
          long missing = lost.getAndSet(0);
          if (missing > 0) {
            log.info("plans and states are kept again; " + missing + " are missing");
          }
        });
  }

  private void enqueue(int bytes, Task task) throws IOException {
    int weight = Math.max(TASK_BYTES, bytes);
    if (weight > MAX_WAITING_BYTES) {
      throw new IOException("the packed CIB exceeds " + (MAX_WAITING_BYTES >> 20) + " MB");
    }
    if (waitingBytes.get() + weight > MAX_WAITING_BYTES) {
      throw new IOException("the disk is too slow");
    }
    waitingBytes.addAndGet(weight);
    disk.execute(() -> {
      attempt(task);
      waitingBytes.addAndGet(-weight);
    });
  }

  /** Runs a task. A failure is recorded as a lost snapshot, and must not end the process. */
  private void attempt(Task task) {
    try {
      task.run();
    } catch (IOException | RuntimeException | StackOverflowError e) {
      lose(e.toString());
    }
  }

  private void lose(String reason) {
    if (lost.getAndIncrement() == 0) {
      log.warning("plans and states are not kept, so 'why --at' will lack them: " + reason);
    }
  }
}

package io.systole.node.disk;

import io.systole.cib.store.DiskFolder;
import io.systole.cib.store.FolderOperations;
import io.systole.posix.PrivateFiles;
import io.systole.posix.Threads;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.FutureTask;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** The file system of this machine. */
public final class LocalDisk implements Disk {

  /** How long a caller waits for file operations before the disk counts as hanging. */
  public static final Duration PATIENCE = Duration.ofSeconds(5);

  /** Keeps two threads, since a task can arrive before the last task's thread is idle. */
  private static final Executor THREADS = Threads.pool("disk", 2);

  private final Duration patience;

  /**
   * Counts down when the last timed-out file operation finally ends. A Future would work too, but
   * would keep the operation's result in memory.
   */
  private volatile CountDownLatch overdue = new CountDownLatch(0);

  public LocalDisk() {
    this(PATIENCE);
  }

  LocalDisk(Duration patience) {
    this.patience = patience;
  }

  /** Fails at once while a timed-out call still runs, so threads do not pile up on a hung disk. */
  @Override
  public <T> T inTime(Work<T> work) throws IOException {
    if (overdue.getCount() > 0) {
      throw new IOException("the disk still does not respond");
    }
    FutureTask<T> task = new FutureTask<>(work::run);
    CountDownLatch ended = new CountDownLatch(1);
    try {
      THREADS.execute(() -> {
        task.run();
        ended.countDown();
      });
    } catch (RejectedExecutionException e) {
      throw new IOException(e.getMessage(), e);
    }
    try {
      return task.get(patience.toMillis(), TimeUnit.MILLISECONDS);
    } catch (TimeoutException e) {
      overdue = ended;
      throw new IOException("the disk does not respond within " + patience.toSeconds() + " s", e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("the wait for the disk was interrupted", e);
    } catch (ExecutionException e) {
      if (e.getCause() instanceof IOException failure) {
        throw failure;
      }
      throw new IllegalStateException("work on the disk has failed", e);
    }
  }

  @Override
  public FolderOperations folder(Path folder) throws IOException {
    return DiskFolder.in(folder);
  }

  @Override
  public boolean exists(Path path) {
    return Files.exists(path);
  }

  @Override
  public long freeBytes(Path folder) {
    return folder.toFile().getUsableSpace();
  }

  @Override
  public boolean isSame(Path one, Path other) {
    try {
      return one.equals(other) || inTime(() -> Files.isSameFile(one, other));
    } catch (IOException missingOrHanging) {
      return false;
    }
  }

  @Override
  public OpenFile open(Path file) throws IOException {
    return new Channel(
        PrivateFiles.open(file, StandardOpenOption.CREATE, StandardOpenOption.APPEND));
  }

  private record Channel(FileChannel channel) implements OpenFile {

    @Override
    public void append(byte[] bytes) throws IOException {
      ByteBuffer rest = ByteBuffer.wrap(bytes);
      while (rest.hasRemaining()) {
        int _ = channel.write(rest);
      }
    }

    @Override
    public long size() throws IOException {
      return channel.size();
    }

    @Override
    public void empty() throws IOException {
      channel.truncate(0);
    }

    @Override
    public boolean tryLock() throws IOException {
      try {
        return channel.tryLock() != null;
      } catch (OverlappingFileLockException heldInThisProcess) {
        return false;
      }
    }

    @Override
    public void close() throws IOException {
      channel.close();
    }
  }
}

package io.systole.coordination;

import com.google.common.base.Throwables;
import io.systole.coordination.replica.StoreCopy;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;

/**
 * Compacts the journal into a new file. A background thread writes an image of the store, and then
 * the records appended meanwhile. The journal's own thread adds only the last few records.
 */
final class JournalRewrite {
  /**
   * A background thread copies new records from the old journal until at most this many bytes
   * remain, or for {@code MAX_ROUNDS} passes. The journal's own thread copies the rest.
   */
  private static final long LAST_BYTES = 1 << 20;

  private static final int MAX_ROUNDS = 16;

  private final JournalFile old;
  private final Path path;
  private final JournalFile fresh;

  /** Completes with the offset up to which the background thread has copied the old file. */
  private final CompletableFuture<Long> covered;

  /** Starts the rewrite. {@code copy} must be the state at the current end of the old file. */
  JournalRewrite(JournalFile old, Path path, StoreCopy copy, Executor aside) throws IOException {
    this.old = old;
    this.path = path;
    this.fresh = JournalFile.create(path);
    long start = old.size();
    this.covered = CompletableFuture.supplyAsync(() -> write(copy, start), aside);
  }

  Path path() {
    return path;
  }

  /** Whether {@link #finish} would be quick. */
  boolean isReady() {
    return covered.isDone();
  }

  JournalFile finish() throws IOException {
    try {
      long _ = fresh.appendRest(old, covered.join());
      return fresh;
    } catch (CompletionException e) {
      throw new IOException(path + " can't be written: " + Throwables.getRootCause(e), e);
    }
  }

  /** Deletes the new file. The background thread ends at its next write. */
  void abandon() throws IOException {
    fresh.close();
    Files.deleteIfExists(path);
  }

  private long write(StoreCopy copy, long start) {
    try {
      fresh.begin(copy);
      long copied = start;
      for (int round = 0; round < MAX_ROUNDS && old.size() - copied > LAST_BYTES; round++) {
        copied = fresh.appendRest(old, copied);
      }
      return copied;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}

package io.systole.coordination;

import com.google.common.base.Throwables;
import io.systole.coordination.replica.Copy;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;

/**
 * A shorter journal in the making. Another thread writes the image of a copy, and then the records
 * that the old file has got meanwhile. The journal's own thread adds only the last few.
 */
final class JournalRewrite {
  /** The other thread copies records until so few are left, or for so many rounds. */
  private static final long LAST_BYTES = 1 << 20;

  private static final int MAX_ROUNDS = 16;

  private final JournalFile old;
  private final Path path;
  private final JournalFile fresh;

  /** How much of the old file the new one covers. */
  private final CompletableFuture<Long> covered;

  /** Begins with the copy that the old file amounts to now. */
  JournalRewrite(JournalFile old, Path path, Copy copy, Executor aside) throws IOException {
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

  /** The new file, with all records of the old one. */
  JournalFile finish() throws IOException {
    try {
      long _ = fresh.appendRest(old, covered.join());
      return fresh;
    } catch (CompletionException e) {
      throw new IOException(path + " can't be written: " + Throwables.getRootCause(e), e);
    }
  }

  /** The other thread ends at its next write. */
  void abandon() throws IOException {
    fresh.close();
    Files.deleteIfExists(path);
  }

  private long write(Copy copy, long start) {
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

package io.systole.node.journal;

import io.systole.posix.PrivateFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.logging.Level;
import java.util.logging.Logger;

/**
 * Marks a node as running with the file {@code running} in the journal's folder. The file has the
 * boot id, and its modification time is the node's last sign of life.
 *
 * @param disk the executor for file access, which must run its tasks in order
 */
record RunningMarkerFile(Path folder, Executor disk, InstantSource clock, Logger log)
    implements NodeRunningMarker {

  @FunctionalInterface
  private interface Work {
    void on(Path file) throws IOException;
  }

  @Override
  public void set(String boot, Consumer<Optional<Left>> found) {
    run(file -> {
      found.accept(Files.exists(file) ? Optional.of(read(file)) : Optional.empty());
      PrivateFiles.durableFolder(folder);
      PrivateFiles.replace(file, boot);
    });
  }

  @Override
  public void renew() {
    run(file -> {
      if (Files.exists(file)) {
        Files.setLastModifiedTime(file, FileTime.from(clock.instant()));
      }
    });
  }

  @Override
  public void remove() {
    run(file -> {
      if (Files.deleteIfExists(file)) {
        PrivateFiles.synchronise(folder);
      }
    });
  }

  private static Left read(Path file) throws IOException {
    return new Left(
        new String(Files.readAllBytes(file), StandardCharsets.UTF_8),
        Instant.ofEpochMilli(Files.getLastModifiedTime(file).toMillis()));
  }

  private void run(Work work) {
    Path file = folder.resolve("running");
    disk.execute(() -> {
      try {
        work.on(file);
      } catch (IOException e) {
        // Log no warning: the event journal is on the same disk, and warns of its failure once.
        log.log(Level.FINE, "can't use " + file, e);
      }
    });
  }
}

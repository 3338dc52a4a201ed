package io.systole.node.secrets;

import io.systole.node.disk.Disk;
import io.systole.node.disk.LocalDisk;
import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Optional;

/**
 * Reads small files for an event loop, and caches their content. If the disk fails or hangs, a read
 * returns the cached content.
 */
public final class FaultTolerantFileReader implements Secrets.Reader {

  /** The size of the cache. A full cache evicts the least recently read file. */
  private static final int MAX_FILES = 30_000;

  private final Disk disk = new LocalDisk();
  private final LinkedHashMap<Path, Optional<String>> last = new LinkedHashMap<>();
  private final Secrets.Reader reader;

  public FaultTolerantFileReader(Secrets.Reader reader) {
    this.reader = reader;
  }

  @Override
  public synchronized Optional<String> content(Path file) throws IOException {
    try {
      last.putLast(file, disk.inTime(() -> reader.content(file)));
    } catch (IOException e) {
      if (!last.containsKey(file)) {
        throw e;
      }
    }
    if (last.size() > MAX_FILES) {
      var _ = last.pollFirstEntry();
    }
    return last.getOrDefault(file, Optional.empty());
  }
}

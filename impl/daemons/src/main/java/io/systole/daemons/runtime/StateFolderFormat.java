package io.systole.daemons.runtime;

import static com.google.common.base.Strings.lenientFormat;

import io.systole.cib.store.FolderOperations;
import io.systole.node.disk.Disk;
import io.systole.node.disk.LocalDisk;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.logging.Logger;

/** Reads and writes the format version of a node's state folder. The default version is 1. */
public final class StateFolderFormat {
  static final int CURRENT = 1;

  private StateFolderFormat() {}

  /** Returns an error message if the state folder's format is unreadable or not supported. */
  public static Optional<String> refusal(Path state) {
    try {
      return read(state);
    } catch (IOException e) {
      return Optional.of(state.resolve("format") + " can't be read: " + e);
    }
  }

  /**
   * Returns an error message if the state folder has an unsupported format. If the disk fails or
   * hangs, this method logs a warning and returns empty.
   */
  public static Optional<String> knownRefusal(Path state, Logger log) {
    try {
      return new LocalDisk().inTime(() -> read(state));
    } catch (IOException e) {
      log.warning("the format of " + state + " can't be read: " + e);
      return Optional.empty();
    }
  }

  private static Optional<String> read(Path state) throws IOException {
    Path file = state.resolve("format");
    String format = Files.exists(file) ? Files.readString(file).strip() : "";
    return format.isEmpty() || format.equals(Integer.toString(CURRENT))
        ? Optional.empty()
        : Optional.of(
            lenientFormat(
                "%s has format %s, and this version reads format %s; nothing was"
                    + " changed. Install the version that wrote it",
                state, format, CURRENT));
  }

  /** Writes the format number if it is missing. A full disk only causes a warning. */
  public static void mark(Disk disk, Path state, Logger log) {
    try {
      if (!disk.exists(state.resolve("format"))) {
        FolderOperations files = disk.folder(state);
        files.write("format.new", (CURRENT + "\n").getBytes(StandardCharsets.UTF_8));
        files.rename("format.new", "format");
      }
    } catch (IOException e) {
      log.warning("the number of the format can't be written: " + e);
    }
  }
}

package io.systole.node.disk;

import com.google.common.collect.ImmutableList;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Rotates the logs of a node. A log is copied and truncated, not renamed, since other processes
 * keep it open. A line that is written between the two steps is lost.
 */
public final class LogFileRotator {
  static final long MAX_BYTES = 10 << 20;
  static final int COPIES = 4;

  /** The names of Systole's logs. Other programs may have logs in the same folder. */
  private static final ImmutableList<String> NAMES =
      ImmutableList.of(
          "supervisor",
          "core",
          "compact",
          "console",
          "messaging",
          "cib",
          "scheduler",
          "executor",
          "fencer",
          "attributes",
          "controller",
          "coordination",
          "remote");

  private LogFileRotator() {}

  /** The existing log files in a folder. Each log's rotated copies come first, oldest first. */
  public static List<Path> files(Path folder) {
    return NAMES.stream()
        .flatMap(
            name -> IntStream.rangeClosed(0, COPIES).mapToObj(i -> copy(folder, name, COPIES - i)))
        .filter(Files::exists)
        .toList();
  }

  /** Copies and empties each log that is too long. */
  public static void rotate(Path folder) throws IOException {
    for (String name : NAMES) {
      Path log = copy(folder, name, 0);
      if (Files.isRegularFile(log) && Files.size(log) > MAX_BYTES) {
        for (int i = COPIES - 1; i > 0; i--) {
          if (Files.exists(copy(folder, name, i))) {
            Files.move(
                copy(folder, name, i),
                copy(folder, name, i + 1),
                StandardCopyOption.REPLACE_EXISTING);
          }
        }
        Files.copy(log, copy(folder, name, 1), StandardCopyOption.COPY_ATTRIBUTES);
        Files.write(log, new byte[0]);
      }
    }
  }

  private static Path copy(Path folder, String name, int number) {
    return folder.resolve(name + ".log" + (number == 0 ? "" : "." + number));
  }
}

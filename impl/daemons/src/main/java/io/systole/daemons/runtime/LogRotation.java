package io.systole.daemons.runtime;

import com.google.common.collect.ImmutableList;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.stream.IntStream;

/**
 * Keeps the logs of a node small. A log is copied and emptied, since processes that hold it open
 * outlive this one. A line that is written between the two steps is lost.
 */
public final class LogRotation {
  static final long MAX_BYTES = 10 << 20;
  static final int COPIES = 4;

  /** Other programs may use the same folder. */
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
          "controller");

  private LogRotation() {}

  /** Looks once a minute, on a thread that may wait for the disk. */
  public static void begin(RoleContext context) {
    Semaphore idle = new Semaphore(1);
    Runnable work =
        () -> {
          try {
            rotate(context.configuration().log());
          } catch (IOException e) {
            context.log().warning("the logs can't be rotated: " + e);
          } finally {
            idle.release();
          }
        };
    var _ =
        context
            .loop()
            .every(
                Duration.ofMinutes(1),
                "logs",
                () -> {
                  if (idle.tryAcquire()) {
                    Thread.ofPlatform().daemon().name("logs").start(work);
                  }
                });
  }

  /** The logs in a folder, each after its older copies. */
  public static List<Path> files(Path folder) {
    return NAMES.stream()
        .flatMap(
            name -> IntStream.rangeClosed(0, COPIES).mapToObj(i -> copy(folder, name, COPIES - i)))
        .filter(Files::exists)
        .toList();
  }

  static void rotate(Path folder) throws IOException {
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

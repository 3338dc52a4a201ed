package io.systole.posix;

import com.google.common.base.Splitter;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * The fields of proc_pid_stat(5) that Systole uses.
 *
 * @param name the process's name of at most 15 characters, which the process may choose
 * @param state the state of the first thread, such as {@code S} or {@code D}
 * @param startTicks the start time, in clock ticks since the machine's boot
 */
public record ProcessStatus(
    String name,
    long parent,
    long session,
    char state,
    Duration processorTime,
    int threads,
    long startTicks) {
  private static final Path PROC = Path.of("/proc");
  private static final int MAX_BYTES = 4096;
  private static final int MILLIS_PER_TICK = 10;

  // Positions in /proc/PID/stat, see proc_pid_stat(5). Position 0 follows the process's name.
  private static final int PARENT = 1;
  private static final int SESSION = 3;
  private static final int USER_TIME = 11;
  private static final int KERNEL_TIME = 12;
  private static final int THREADS = 17;
  private static final int START = 19;

  /**
   * Reads the status of a process; empty if there is no such process.
   *
   * @throws IOException if {@code /proc} can't be read
   */
  public static Optional<ProcessStatus> of(long pid) throws IOException {
    return status(pid).map(ProcessStatus::parse);
  }

  /**
   * The present moment on the clock of {@link #startTicks}.
   *
   * @throws IOException if {@code /proc} can't be read
   */
  public static long nowTicks() throws IOException {
    // The uptime has seconds with two decimals, so without the point it counts ticks of 10 ms.
    String uptime = read(PROC.resolve("uptime"));
    return Long.parseLong(uptime.substring(0, uptime.indexOf(' ')).replace(".", ""));
  }

  /**
   * Splits a line of {@code /proc/PID/stat} into the fields after the process's name. The name
   * stands in parentheses, and may itself contain any character.
   */
  static List<String> fields(String line) {
    return Splitter.on(' ').splitToList(line.substring(line.lastIndexOf(')') + 2));
  }

  /** Whether the main thread has ended. Other threads of the process may still run. */
  public boolean dead() {
    return state == 'Z' || state == 'X';
  }

  /** The age of the process at a time from {@link #nowTicks}. */
  public Duration age(long nowTicks) {
    return Duration.ofMillis(Math.max(0, nowTicks - startTicks) * MILLIS_PER_TICK);
  }

  private static ProcessStatus parse(String line) {
    List<String> fields = fields(line);
    long ticks = Long.parseLong(fields.get(USER_TIME)) + Long.parseLong(fields.get(KERNEL_TIME));
    return new ProcessStatus(
        line.substring(line.indexOf('(') + 1, line.lastIndexOf(')')),
        Long.parseLong(fields.get(PARENT)),
        Long.parseLong(fields.get(SESSION)),
        fields.getFirst().charAt(0),
        Duration.ofMillis(ticks * MILLIS_PER_TICK),
        Integer.parseInt(fields.get(THREADS)),
        Long.parseLong(fields.get(START)));
  }

  private static Optional<String> status(long pid) throws IOException {
    try {
      return Optional.of(read(PROC.resolve(pid + "/stat")));
    } catch (NoSuchFileException e) {
      return Optional.empty();
    } catch (IOException e) {
      // The read fails with ESRCH if the process ends just after the file was opened.
      if (Files.exists(PROC.resolve("self")) && !Files.exists(PROC.resolve(Long.toString(pid)))) {
        return Optional.empty();
      }
      throw e;
    }
  }

  /**
   * Reads a file of the kernel with a large first read. {@link Files#readString} first reads a
   * single byte, and some of these files return nothing after the first read.
   */
  static String read(Path file) throws IOException {
    try (InputStream in = Files.newInputStream(file)) {
      return new String(in.readNBytes(MAX_BYTES), StandardCharsets.ISO_8859_1);
    }
  }
}

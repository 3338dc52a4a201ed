package io.systole.posix;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/**
 * The priorities and limits of a process, which its children inherit.
 *
 * @param nice the nice value; below 0 for a greater share of the processors
 * @param realTime whether the scheduling policy is FIFO or round robin
 * @param oomScore {@code oom_score_adj}; below 0 the OOM killer prefers other processes
 * @param openFiles the soft limit of open files: a number, or {@code unlimited}
 * @param coreBytes the soft limit of the size of core dumps: a number, or {@code unlimited}
 */
public record ProcessPriorities(
    int nice, boolean realTime, int oomScore, String openFiles, String coreBytes) {
  private static final Path SELF = Path.of("/proc/self");

  // Positions in /proc/PID/stat, see proc_pid_stat(5). Position 0 follows the process's name.
  private static final int NICE = 16;
  private static final int POLICY = 38;

  /**
   * The priorities and limits of this process.
   *
   * @throws IOException if {@code /proc} can't be read
   */
  public static ProcessPriorities own() throws IOException {
    List<String> fields = ProcessStatus.fields(ProcessStatus.read(SELF.resolve("stat")));
    String limits = ProcessStatus.read(SELF.resolve("limits"));
    return new ProcessPriorities(
        Integer.parseInt(fields.get(NICE)),
        fields.get(POLICY).equals("1") || fields.get(POLICY).equals("2"),
        Integer.parseInt(ProcessStatus.read(SELF.resolve("oom_score_adj")).strip()),
        soft(limits, "Max open files"),
        soft(limits, "Max core file size"));
  }

  private static String soft(String limits, String name) {
    String rest = limits.substring(limits.indexOf(name) + name.length()).stripLeading();
    return rest.substring(0, rest.indexOf(' '));
  }
}

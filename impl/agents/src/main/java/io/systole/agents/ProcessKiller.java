package io.systole.agents;

import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import io.systole.posix.ProcessStatus;
import io.systole.posix.Signals;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** Kills processes, selected by process group or by the value of an environment variable. */
public final class ProcessKiller {

  private static final Splitter VARIABLES = Splitter.on('\0');

  private static final Path PROC = Path.of("/proc");

  /** The longest wait for a killed process. Only a process stuck in the kernel takes longer. */
  static final Duration PATIENCE = Duration.ofSeconds(10);

  /**
   * How many searches in a row must find no process. A search matches environment variables, and
   * can miss a new process whose environment is briefly empty.
   */
  private static final int CLEAN_LOOKS = 2;

  private static final long BETWEEN_LOOKS_NANOS = TimeUnit.MILLISECONDS.toNanos(1);
  private static final int MAX_DOUBLINGS = 7;

  /**
   * Kills the process group of {@code leader}. Also kills {@code leader} itself, which may not have
   * created its group yet.
   */
  void kill(Process leader) {
    boolean _ = Signals.killGroup(leader.pid());
    if (leader.supportsNormalTermination()) {
      // Kill through the ProcessHandle, since Process.destroy would discard unread output.
      leader.toHandle().destroyForcibly();
    } else {
      leader.destroy();
    }
  }

  /**
   * The values of the variable {@code name} in the initial environments of all living processes
   * that this user may read.
   *
   * @throws IOException if {@code /proc} cannot be read
   */
  public ImmutableSet<String> marks(String name) throws IOException {
    ImmutableSet.Builder<String> marks = ImmutableSet.builder();
    try (DirectoryStream<Path> all = Files.newDirectoryStream(PROC, "[0-9]*")) {
      for (Path entry : all) {
        mark(environment(entry), name + "=").ifPresent(marks::add);
      }
    }
    return marks.build();
  }

  /** Reads a variable from a process's initial environment; empty if unset or unreadable. */
  public static Optional<String> variable(long pid, String name) {
    return mark(environment(PROC.resolve(Long.toString(pid))), name + "=");
  }

  /**
   * Finds the processes that were started with the environment variable {@code name} set to one of
   * {@code values}.
   *
   * @throws IOException if {@code /proc} cannot be read
   */
  public ImmutableList<ProcessHandle> marked(String name, ImmutableSet<String> values)
      throws IOException {
    ImmutableList.Builder<ProcessHandle> found = ImmutableList.builder();
    try (DirectoryStream<Path> all = Files.newDirectoryStream(PROC, "[0-9]*")) {
      for (Path entry : all) {
        if (mark(environment(entry), name + "=").filter(values::contains).isPresent()) {
          ProcessHandle.of(Long.parseLong(entry.getFileName().toString())).ifPresent(found::add);
        }
      }
    }
    return found.build();
  }

  /**
   * Kills all processes that were started with the environment variable {@code name} set to one of
   * {@code values}, and repeats until none is left.
   *
   * @return how many processes were found
   * @throws IOException if processes survive, or if {@code /proc} cannot be read
   */
  public int killMarked(String name, ImmutableSet<String> values) throws IOException {
    if (values.isEmpty()) {
      return 0;
    }
    Set<ProcessHandle> killed = new HashSet<>();
    List<Long> survivors = killAll(() -> marked(name, values), killed);
    if (!survivors.isEmpty()) {
      throw new IOException(
          "processes with "
              + name
              + " of "
              + values
              + " in their environment outlive SIGKILL: "
              + survivors);
    }
    return killed.size();
  }

  @FunctionalInterface
  interface Search {
    Collection<ProcessHandle> find() throws IOException;
  }

  /**
   * Kills the processes that {@code search} finds, and repeats until it finds no more.
   *
   * @param killed further processes to kill; those that the search finds are added to this set
   * @return the ids of the processes that did not end in time
   */
  List<Long> killAll(Search search, Set<ProcessHandle> killed) throws IOException {
    long deadline = System.nanoTime() + PATIENCE.toNanos();
    int cleanLooks = 0;
    int looks = 0;
    while (cleanLooks < CLEAN_LOOKS) {
      boolean more = killed.addAll(search.find());
      if (!more && killed.stream().allMatch(ProcessKiller::isGone)) {
        cleanLooks++;
        continue;
      }
      cleanLooks = 0;
      if (System.nanoTime() - deadline > 0) {
        return killed.stream().filter(p -> !isGone(p)).map(ProcessHandle::pid).toList();
      }
      killed.forEach(ProcessHandle::destroyForcibly);
      // Poll: the kernel notifies a process only when its own children end.
      LockSupport.parkNanos(BETWEEN_LOOKS_NANOS << Math.min(looks++, MAX_DOUBLINGS));
    }
    return List.of();
  }

  /**
   * Whether a process has released its files and memory. A zombie has done so only when all its
   * threads have ended. An empty environment is no proof, because a dying process closes its files
   * later.
   */
  private static boolean isGone(ProcessHandle process) {
    if (!process.isAlive()) {
      return true;
    }
    try {
      return ProcessStatus.of(process.pid())
          .map(status -> status.dead() && status.threads() <= 1)
          .orElse(true);
    } catch (IOException ended) {
      return true;
    }
  }

  /** Reads a process's environment. If its main thread has ended, tries its other threads. */
  private static String environment(Path entry) {
    String first = environ(entry);
    if (!first.isEmpty()) {
      return first;
    }
    try (DirectoryStream<Path> threads = Files.newDirectoryStream(entry.resolve("task"))) {
      for (Path thread : threads) {
        String environment = thread.endsWith(entry.getFileName()) ? "" : environ(thread);
        if (!environment.isEmpty()) {
          return environment;
        }
      }
    } catch (IOException | DirectoryIteratorException ended) {
      return "";
    }
    return "";
  }

  private static String environ(Path thread) {
    try {
      return new String(Files.readAllBytes(thread.resolve("environ")), StandardCharsets.UTF_8);
    } catch (IOException notOurs) {
      return "";
    }
  }

  private static Optional<String> mark(String environment, String mark) {
    for (String variable : VARIABLES.split(environment)) {
      if (variable.startsWith(mark)) {
        return Optional.of(variable.substring(mark.length()));
      }
    }
    return Optional.empty();
  }
}

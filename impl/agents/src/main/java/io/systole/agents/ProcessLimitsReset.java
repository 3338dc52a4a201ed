package io.systole.agents;

import com.google.common.collect.ImmutableList;
import io.systole.posix.ProcessPriorities;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;

/**
 * Keeps a started program from inheriting the daemons' priority, OOM protection and raised limits.
 *
 * <p>Neither the JDK nor {@code posix_spawn} can reset these settings before the program begins. So
 * the command line gets a prefix such as {@code nice ... prlimit ...}. A single shell could do the
 * same, but would drop environment variables with a dash in their name.
 */
final class ProcessLimitsReset {
  /** The environment variable with the open-files limit from before the JVM raised it. */
  static final String OPEN_FILES = "SYSTOLE_AGENT_OPEN_FILES";

  static final String CORE_BYTES = "SYSTOLE_AGENT_CORE_BYTES";

  /** Caches {@code prefix()}. It is filled lazily, since reading /proc can fail. */
  private static final AtomicReference<Optional<ImmutableList<String>>> KNOWN =
      new AtomicReference<>(Optional.empty());

  private ProcessLimitsReset() {}

  /**
   * The command prefix that resets priorities and limits; empty if they are already normal.
   *
   * @throws IOException if {@code /proc} can't be read
   */
  static ImmutableList<String> prefix() throws IOException {
    if (KNOWN.get().isEmpty()) {
      KNOWN.set(Optional.of(prefix(ProcessPriorities.own(), System.getenv())));
    }
    return KNOWN.get().orElseThrow();
  }

  /**
   * Builds the chain of programs that resets priorities and limits. The last program is always
   * {@code prlimit}, whose error messages {@link AgentResultConverter} recognises.
   */
  static ImmutableList<String> prefix(ProcessPriorities own, Map<String, String> environment) {
    List<String> words = new ArrayList<>();
    if (own.realTime()) {
      words.addAll(List.of("/usr/bin/chrt", "--other", "0"));
    }
    if (own.nice() < 0) {
      words.addAll(List.of("/usr/bin/nice", "-n", Integer.toString(-own.nice())));
    }
    if (own.oomScore() < 0) {
      words.addAll(List.of("/usr/bin/choom", "-n", "0", "--"));
    }
    String files = environment.getOrDefault(OPEN_FILES, own.openFiles());
    String core = environment.getOrDefault(CORE_BYTES, own.coreBytes());
    if (!words.isEmpty() || !files.equals(own.openFiles()) || !core.equals(own.coreBytes())) {
      // Always pass --core. If no option sets a limit, prlimit only prints the limits.
      words.addAll(List.of("/usr/bin/prlimit", "--core=" + core + ":"));
      if (!files.equals(own.openFiles())) {
        words.add("--nofile=" + files + ":");
      }
      words.add("--");
    }
    return ImmutableList.copyOf(words);
  }
}

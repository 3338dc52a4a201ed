package io.systole.agents;

import com.google.common.collect.ImmutableList;
import io.systole.posix.ProcessStanding;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;

/**
 * Takes the protection and the raised limits of the daemons from a program that they start.
 *
 * <p>Neither the JDK nor {@code posix_spawn} can do that between fork and exec, and after the exec
 * it would be too late. So programs of the system do it, each of which becomes the next. A shell
 * would need fewer of them, but drops variables with a dash in their name.
 */
final class OrdinaryStanding {
  /** Set by the launchers, before a JVM has raised its own limit. */
  static final String OPEN_FILES = "SYSTOLE_AGENT_OPEN_FILES";

  static final String CORE_BYTES = "SYSTOLE_AGENT_CORE_BYTES";

  /** Empty until a reading has succeeded: one may fail for want of a descriptor. */
  private static final AtomicReference<Optional<ImmutableList<String>>> KNOWN =
      new AtomicReference<>(Optional.empty());

  private OrdinaryStanding() {}

  /**
   * The words before a program's own. Empty if this process has nothing special.
   *
   * @throws IOException if {@code /proc} can't be read
   */
  static ImmutableList<String> prefix() throws IOException {
    if (KNOWN.get().isEmpty()) {
      KNOWN.set(Optional.of(prefix(ProcessStanding.own(), System.getenv())));
    }
    return KNOWN.get().orElseThrow();
  }

  /** The last program is always {@code prlimit}, whose errors {@link AgentResults} knows. */
  static ImmutableList<String> prefix(ProcessStanding own, Map<String, String> environment) {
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
      // Without any limit to set, it would print them.
      words.addAll(List.of("/usr/bin/prlimit", "--core=" + core + ":"));
      if (!files.equals(own.openFiles())) {
        words.add("--nofile=" + files + ":");
      }
      words.add("--");
    }
    return ImmutableList.copyOf(words);
  }
}

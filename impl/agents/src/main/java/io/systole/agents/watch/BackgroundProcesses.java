package io.systole.agents.watch;

import static com.google.common.collect.ImmutableList.toImmutableList;

import com.google.common.base.CharMatcher;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.Range;
import io.systole.agents.ProcessKiller;
import io.systole.posix.ProcessStatus;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The background processes of this machine at one moment. These are the processes that init (PID 1)
 * has started, and those that outlived the agent that started them. Their children are not listed,
 * because a background process supervises its own children.
 */
record BackgroundProcesses(ImmutableList<Daemon> all) {
  static final int MAX_PER_RESOURCE = 8;

  private static final Path PROC = Path.of("/proc");
  private static final CharMatcher UNPRINTABLE = CharMatcher.inRange(' ', '~').negate();

  /**
   * One background process.
   *
   * @param resource the value of its {@code OCF_RESOURCE_INSTANCE}; empty if missing or overwritten
   */
  record Daemon(long pid, long startTicks, String name, String resource) {
    @Override
    public String toString() {
      return "process " + pid + " (" + UNPRINTABLE.replaceFrom(name, '?') + ")";
    }
  }

  static BackgroundProcesses now() throws IOException {
    Map<Long, ProcessStatus> table = new HashMap<>();
    try (DirectoryStream<Path> entries = Files.newDirectoryStream(PROC, "[0-9]*")) {
      for (Path entry : entries) {
        long pid = Long.parseLong(entry.getFileName().toString());
        ProcessStatus.of(pid).ifPresent(status -> table.put(pid, status));
      }
    }
    Set<Long> adopters = adopters(table);
    ImmutableList.Builder<Daemon> found = ImmutableList.builder();
    table.forEach((pid, status) -> {
      if (adopters.contains(status.parent()) && !adopters.contains(pid)) {
        String resource = ProcessKiller.variable(pid, "OCF_RESOURCE_INSTANCE").orElse("");
        found.add(new Daemon(pid, status.startTicks(), status.name(), resource));
      }
    });
    return new BackgroundProcesses(found.build());
  }

  /** Init and the executor's ancestors. One of them adopts a process whose parent has ended. */
  private static Set<Long> adopters(Map<Long, ProcessStatus> table) {
    Set<Long> adopters = new HashSet<>(Set.of(1L));
    ProcessStatus status = table.get(ProcessHandle.current().pid());
    while (status != null && status.parent() > 1 && adopters.add(status.parent())) {
      status = table.get(status.parent());
    }
    return adopters;
  }

  /**
   * Finds the processes whose environment names the resource. A process that names no resource also
   * counts if it started during one of the {@code operations}. A wrong guess only costs an extra
   * monitor.
   */
  ImmutableList<Daemon> of(String resource, List<Range<Long>> operations) {
    return all.stream()
        .filter(daemon ->
            daemon.resource().isEmpty()
                ? operations.stream().anyMatch(span -> span.contains(daemon.startTicks()))
                : daemon.resource().equals(resource))
        .sorted(
            Comparator.comparing((Daemon daemon) -> daemon.resource().isEmpty())
                .thenComparingLong(Daemon::startTicks)
                .thenComparingLong(Daemon::pid))
        .limit(MAX_PER_RESOURCE)
        .collect(toImmutableList());
  }
}

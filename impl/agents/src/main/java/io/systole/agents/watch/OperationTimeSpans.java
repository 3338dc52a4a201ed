package io.systole.agents.watch;

import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.TRUNCATE_EXISTING;

import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Range;
import com.google.common.primitives.Longs;
import io.systole.agents.AgentCall;
import io.systole.agents.AgentRun;
import io.systole.kernel.Task;
import io.systole.posix.ProcessStatus;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.stream.Collectors;

/**
 * Records the time span of each operation that may start processes. A background process that
 * started in such a span is assumed to belong to that resource. The start time is used because a
 * process can change its environment, user, session and cgroup.
 *
 * <p>Each resource has a file, which survives a restart of the executor. Each line has the begin
 * and end of one operation, in clock ticks since boot. Invalid lines are ignored.
 */
public final class OperationTimeSpans {
  private static final ImmutableSet<Task> STARTING =
      ImmutableSet.of(
          Task.START, Task.PROMOTE, Task.DEMOTE, Task.RELOAD, Task.RELOAD_AGENT, Task.MIGRATE_FROM);

  /** A resource's file keeps at most this many time spans: the first and the latest ones. */
  static final int MAX_SPANS = 8;

  private final Path folder;
  private final Logger log;

  /** Keeps its files in {@code folder}, which is created on demand and should be on a tmpfs. */
  public OperationTimeSpans(Path folder, Logger log) {
    this.folder = folder;
    this.log = log;
  }

  /** Runs an agent and records its start and end time. The result is delivered afterward. */
  public AgentRun around(AgentCall call, Supplier<AgentRun> start) {
    try {
      if (call.task() == Task.STOP) {
        Files.deleteIfExists(file(call));
      } else if (STARTING.contains(call.task())) {
        // Create the file before the agent runs. The agent may outlast a shutdown of this cluster
        // node, and no new file should appear after the shutdown.
        if (!Files.isDirectory(folder)) {
          Files.createDirectories(folder);
        }
        Files.write(file(call), new byte[0], CREATE, APPEND);
        long from = ProcessStatus.nowTicks();
        return start.get().followedBy(() -> add(call, from));
      }
    } catch (IOException e) {
      warn(call.resource(), e);
    }
    return start.get();
  }

  /** The time spans of a resource's operations, in clock ticks since the machine's boot. */
  ImmutableList<Range<Long>> of(String resource) throws IOException {
    ImmutableList.Builder<Range<Long>> spans = ImmutableList.builder();
    try {
      for (String line : Files.readAllLines(file(resource), StandardCharsets.ISO_8859_1)) {
        List<String> words = Splitter.on(' ').splitToList(line);
        Long from = Longs.tryParse(words.getFirst());
        Long to = Longs.tryParse(words.getLast());
        if (from != null && to != null && from <= to) {
          spans.add(Range.closed(from, to));
        }
      }
    } catch (NoSuchFileException startedElsewhere) {
      return ImmutableList.of();
    }
    return spans.build();
  }

  private void add(AgentCall call, long from) {
    try {
      List<Range<Long>> spans = new ArrayList<>();
      if (call.task() != Task.START) {
        spans.addAll(of(call.resource()));
      }
      if (spans.size() >= MAX_SPANS) {
        spans.remove(1);
      }
      spans.add(Range.closed(from, ProcessStatus.nowTicks()));
      Files.writeString(
          file(call),
          spans.stream()
              .map(span -> span.lowerEndpoint() + " " + span.upperEndpoint() + "\n")
              .collect(Collectors.joining()),
          TRUNCATE_EXISTING);
    } catch (NoSuchFileException stopped) {
      log.fine(call.resource() + " was stopped before the end of its " + call.action());
    } catch (IOException e) {
      warn(call.resource(), e);
    }
  }

  private Path file(AgentCall call) {
    return file(call.resource());
  }

  private Path file(String resource) {
    return folder.resolve(AgentCall.fileName(resource) + ".ticks");
  }

  private void warn(String resource, IOException cause) {
    log.log(Level.WARNING, "the processes of " + resource + " may not be watched: " + cause);
  }
}

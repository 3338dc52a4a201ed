package io.systole.agents;

import com.google.common.collect.ListMultimap;
import com.google.common.collect.MultimapBuilder;
import io.systole.posix.ProcessStatus;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** The living processes of this machine at one moment. */
final class ProcessTable {
  private static final Path PROC = Path.of("/proc");
  private static final int MAX_FILE_BYTES = 65_536;

  private final List<Row> rows = new ArrayList<>();
  private final ListMultimap<Long, Row> children =
      MultimapBuilder.hashKeys().arrayListValues().build();

  private ProcessTable() {}

  record Row(long pid, ProcessStatus status, Duration age) {

    /** Reads a {@code /proc} file of the process; empty if it has ended or may not be read. */
    String read(String file) {
      return text(PROC.resolve(pid + "/" + file));
    }
  }

  static ProcessTable now() throws IOException {
    ProcessTable table = new ProcessTable();
    long ticks = ProcessStatus.nowTicks();
    try (DirectoryStream<Path> all = Files.newDirectoryStream(PROC, "[0-9]*")) {
      for (Path entry : all) {
        table.add(Long.parseLong(entry.getFileName().toString()), ticks);
      }
    }
    return table;
  }

  static String text(Path file) {
    try (var in = Files.newInputStream(file)) {
      return new String(in.readNBytes(MAX_FILE_BYTES), StandardCharsets.UTF_8);
    } catch (IOException absent) {
      return "";
    }
  }

  List<Row> all() {
    return rows;
  }

  /** The members of a session and their descendants, each after its parent. */
  List<Row> of(long session) {
    Set<Row> found = new LinkedHashSet<>();
    rows.stream().filter(one -> one.pid == session).forEach(one -> addTree(one, found));
    rows.stream()
        .filter(one -> one.status.session() == session)
        .forEach(one -> addTree(one, found));
    return List.copyOf(found);
  }

  List<ProcessHandle> handlesOf(long session) {
    return of(session).stream().flatMap(one -> ProcessHandle.of(one.pid).stream()).toList();
  }

  boolean hasChildren(Row row) {
    return children.containsKey(row.pid);
  }

  private void add(long pid, long ticks) {
    try {
      ProcessStatus.of(pid)
          .filter(status -> !status.dead())
          .map(status -> new Row(pid, status, status.age(ticks)))
          .ifPresent(row -> {
            rows.add(row);
            children.put(row.status.parent(), row);
          });
    } catch (IOException notOurs) {
      // Skip an unreadable process. It is no agent, since we may read the processes that we start.
    }
  }

  private void addTree(Row root, Set<Row> found) {
    List<Row> stack = new ArrayList<>(List.of(root));
    while (!stack.isEmpty()) {
      Row next = stack.removeLast();
      if (found.add(next)) {
        stack.addAll(children.get(next.pid).reversed());
      }
    }
  }
}

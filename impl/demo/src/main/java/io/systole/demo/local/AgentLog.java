package io.systole.demo.local;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The log that the agents write. A line has the time in milliseconds since 1970, the node, the
 * resource and the event. A start is logged before the resource becomes active, and a stop after
 * the resource has ended. So if a resource ever ran on two nodes at once, the log shows the
 * overlap.
 */
public record AgentLog(ImmutableList<Entry> entries) {

  /** The resource name in a {@code power-off} log line. It means all resources of the node. */
  private static final String EVERY = "*";

  private static final int FIELDS = 4;

  /**
   * One line of the log.
   *
   * @param event {@code start}, {@code started}, {@code stop}, {@code promote}, {@code demote} or
   *     {@code power-off}
   */
  public record Entry(long wallMillis, String node, String resource, String event) {}

  public static AgentLog read(Path file) throws IOException {
    ImmutableList.Builder<Entry> entries = ImmutableList.builder();
    for (String line : Files.readAllLines(file)) {
      String[] fields = line.strip().split("\\s+", -1);
      if (fields.length < FIELDS) {
        throw new IOException(
            "the agents' log " + file + " has a line that is none: '" + line + "'");
      }
      entries.add(new Entry(Long.parseLong(fields[0]), fields[1], fields[2], fields[3]));
    }
    return new AgentLog(entries.build());
  }

  /** Returns the log line that records a power cut, after which nothing runs on the node. */
  public static String powerOffLine(String node, long wallMillis) {
    return wallMillis + " " + node + " " + EVERY + " power-off\n";
  }

  public ImmutableList<Entry> of(String resource) {
    return entries.stream()
        .filter(entry -> entry.resource().equals(resource))
        .collect(ImmutableList.toImmutableList());
  }

  /**
   * Finds the times at which a resource that may run only once ran on two nodes.
   *
   * @param everywhere the resources that may run on many nodes
   * @return one sentence per occurrence
   */
  public ImmutableList<String> doubleRuns(ImmutableSet<String> everywhere) {
    TreeMap<String, TreeSet<String>> active = new TreeMap<>();
    List<String> faults = new ArrayList<>();
    for (Entry entry : inOrder()) {
      switch (entry.event()) {
        // An agent logs "start" when it begins, and "started" when it is done. Count both: an agent
        // that outlives its executor can activate the resource after a "stop" was logged.
        case "start", "started" -> {
          TreeSet<String> nodes = active.computeIfAbsent(entry.resource(), r -> new TreeSet<>());
          if (nodes.add(entry.node())
              && nodes.size() > 1
              && !everywhere.contains(entry.resource())) {
            faults.add(entry.resource() + " ran on " + nodes + " at " + entry.wallMillis());
          }
        }
        case "stop" ->
            active.computeIfAbsent(entry.resource(), r -> new TreeSet<>()).remove(entry.node());
        case "power-off" -> active.values().forEach(nodes -> nodes.remove(entry.node()));
        default -> {
          // Other events do not change where a resource is active.
        }
      }
    }
    return ImmutableList.copyOf(faults);
  }

  private ImmutableList<Entry> inOrder() {
    return ImmutableList.sortedCopyOf(Comparator.comparingLong(Entry::wallMillis), entries);
  }
}

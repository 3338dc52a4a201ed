package io.systole.admin.timeline;

import com.google.common.collect.Comparators;
import io.systole.node.journal.ClusterEvent;
import io.systole.node.journal.ClusterEvent.NodeStarted;
import io.systole.node.journal.JournalEntry;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Finds the periods in which the whole cluster was down. A period counts only if the last running
 * node went down without a clean shutdown.
 */
final class ClusterOutageFinder {

  private ClusterOutageFinder() {}

  /**
   * A period in which a node is known to have been running.
   *
   * @param start the event of the node's start; empty if the journal begins later
   * @param afterLoss the event of the node's next start; present only if this period ended
   *     uncleanly
   */
  private record Run(Optional<JournalEntry> start, Instant end, Optional<NodeStarted> afterLoss) {

    Instant begin() {
      return start.map(JournalEntry::time).orElse(Instant.MIN);
    }
  }

  /**
   * Creates an event for each time that the whole cluster was down, dated at the next node start.
   *
   * @param records the entries of all nodes' journals, where several nodes may report one event
   * @param events the same entries with those duplicates merged
   */
  static List<JournalEntry> among(List<JournalEntry> records, List<JournalEntry> events) {
    Set<String> read = records.stream().map(JournalEntry::node).collect(Collectors.toSet());
    List<Run> runs = runs(records, events);
    List<JournalEntry> losses = new ArrayList<>();
    Set<String> ids = new HashSet<>();
    Optional<Run> last = Optional.empty();
    for (Run run : runs) {
      if (last.isPresent() && run.begin().isAfter(last.get().end())) {
        Instant lastSign = last.get().end();
        last.get()
            .afterLoss()
            // This node crashed, but others may have kept running. Only their journals show whether
            // they did, so report no cluster outage unless we have read them all.
            .filter(start -> read.containsAll(start.survivors()))
            .map(start -> loss(lastSign, start, run.start().orElseThrow()))
            .ifPresent(loss -> losses.add(EventMerger.unique(loss, ids)));
      }
      if (last.isEmpty() || run.end().isAfter(last.get().end())) {
        last = Optional.of(run);
      }
    }
    return losses;
  }

  /** Creates the event "all nodes were lost". The id uses the last epoch, which all nodes share. */
  private static JournalEntry loss(Instant lastSign, NodeStarted ofLost, JournalEntry first) {
    return new JournalEntry(
        "all-lost-in-" + ofLost.lastRun().orElseThrow().epoch(),
        first.time(),
        first.node(),
        first.role(),
        new ClusterEvent.AllNodesLost(lastSign, ofLost.needed()));
  }

  private static List<Run> runs(List<JournalEntry> records, List<JournalEntry> events) {
    List<JournalEntry> signs = new ArrayList<>();
    events.stream().filter(one -> one.event() instanceof NodeStarted).forEach(signs::add);
    records.stream().filter(ClusterOutageFinder::isSignOfLife).forEach(signs::add);
    signs.sort(Comparator.comparing(JournalEntry::time));
    List<Run> runs = new ArrayList<>();
    Map<String, Run> open = new TreeMap<>();
    Map<String, Instant> stopping = new HashMap<>();
    for (JournalEntry one : signs) {
      Optional<Run> run = Optional.ofNullable(open.get(one.node()));
      if (one.event() instanceof NodeStarted start) {
        ended(run, start).ifPresent(runs::add);
        open.put(one.node(), new Run(Optional.of(one), one.time(), Optional.empty()));
        stopping.remove(one.node());
      } else {
        // End a node's uptime when its shutdown begins. If another node sees that shutdown and then
        // crashes, the crashed node must count as the last one running.
        Instant end = stopping.getOrDefault(one.node(), one.time());
        open.put(one.node(), new Run(run.flatMap(Run::start), end, Optional.empty()));
        if (one.event() instanceof ClusterEvent.NodeStopping) {
          stopping.put(one.node(), end);
        }
      }
    }
    runs.addAll(open.values());
    runs.sort(Comparator.comparing(Run::begin));
    return runs;
  }

  private static Optional<Run> ended(Optional<Run> run, NodeStarted next) {
    return next.lastRun()
        .map(lost -> {
          Instant sign = Comparators.max(lost.lastSign(), run.map(Run::end).orElse(Instant.MIN));
          // The node's uptime must end before its next start, even if its clock jumped back.
          Instant end = Comparators.min(sign, next.since().minusMillis(1));
          return new Run(run.flatMap(Run::start), end, Optional.of(next));
        })
        .or(() -> run);
  }

  /**
   * Whether an entry proves that its node was running. Only the controller's events count: other
   * daemons can record events while the controller has not started yet.
   */
  private static boolean isSignOfLife(JournalEntry entry) {
    return entry.role().equals("controller")
        && !(entry.event() instanceof NodeStarted)
        && !(entry.event() instanceof ClusterEvent.ProblemLogged);
  }
}

package io.systole.admin.timeline;

import com.google.common.collect.ListMultimap;
import com.google.common.collect.MultimapBuilder;
import com.google.common.collect.Multimaps;
import io.systole.node.journal.ClusterEvent;
import io.systole.node.journal.JournalEntry;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Merges the records that several nodes have of one event. */
final class EventMerger {

  private EventMerger() {}

  static List<JournalEntry> merged(List<JournalEntry> entries) {
    Set<List<String>> unnamed = unnamedOperations(entries);
    ListMultimap<String, JournalEntry> byKey =
        MultimapBuilder.linkedHashKeys().arrayListValues().build();
    entries.stream()
        .distinct()
        .filter(one ->
            !(one.event() instanceof ClusterEvent.OperationEnded ended
                && ended.call().copied()
                && unnamed.contains(subject(ended))))
        .forEach(one -> byKey.put(key(one), dated(one)));
    List<JournalEntry> merged = new ArrayList<>();
    Set<String> ids = new HashSet<>();
    for (List<JournalEntry> records : Multimaps.asMap(byKey).values()) {
      occurrences(records).forEach(one -> merged.add(unique(one, ids)));
    }
    return merged;
  }

  static JournalEntry unique(JournalEntry one, Set<String> ids) {
    String id = ids.add(one.id()) ? one.id() : one.id() + "-" + one.time().toEpochMilli();
    return new JournalEntry(id, one.time(), one.node(), one.role(), one.event());
  }

  /**
   * Finds the operations that an older Systole version recorded without an id. A second node may
   * have recorded the same operation from the CIB. Without an id the two records cannot be merged,
   * so the caller drops the second node's record.
   */
  private static Set<List<String>> unnamedOperations(List<JournalEntry> entries) {
    Set<String> newer =
        entries.stream()
            .filter(one -> one.event() instanceof ClusterEvent.NodeStarted)
            .map(JournalEntry::node)
            .collect(Collectors.toSet());
    Set<List<String>> unnamed = new HashSet<>();
    for (JournalEntry one : entries) {
      if (one.event() instanceof ClusterEvent.OperationEnded ended
          && ended.call().id().isEmpty()
          && !newer.contains(one.node())) {
        unnamed.add(subject(ended));
      }
    }
    return unnamed;
  }

  private static List<String> subject(ClusterEvent.OperationEnded ended) {
    return List.of(ended.resource(), ended.node(), ended.operation());
  }

  /**
   * Returns a key that all records of one event share, usually the entry's id. But the id of a node
   * loss includes the epoch, on which nodes can disagree. So a loss gets a key without the epoch.
   */
  private static String key(JournalEntry entry) {
    return entry.event() instanceof ClusterEvent.NodeLeft left
        ? left.view() + " " + left.node()
        : entry.id();
  }

  /** Dates an entry at the time of its event, which can be earlier than the time of recording. */
  private static JournalEntry dated(JournalEntry one) {
    Instant time =
        switch (one.event()) {
          case ClusterEvent.NodeStarted start -> start.since();
          case ClusterEvent.Decided decided ->
              decided.basis().map(ClusterEvent.Basis::planned).orElse(one.time());
          default -> one.time();
        };
    return at(time, one);
  }

  /**
   * Merges journal entries with the same key, which normally describe one event. But the engine
   * reuses view ids after all nodes have stopped. So if one node reports the same view change or
   * node loss twice, its second entry begins a new event.
   */
  private static List<JournalEntry> occurrences(List<JournalEntry> records) {
    List<JournalEntry> found = new ArrayList<>();
    Set<String> recorders = new HashSet<>();
    for (JournalEntry one :
        records.stream().sorted(Comparator.comparing(JournalEntry::time)).toList()) {
      boolean ofView =
          one.event() instanceof ClusterEvent.ViewChanged
              || one.event() instanceof ClusterEvent.NodeLeft;
      if (found.isEmpty() || (ofView && recorders.contains(one.node()))) {
        recorders.clear();
        found.add(one);
      } else {
        found.add(better(found.removeLast(), one));
      }
      recorders.add(one.node());
    }
    return found;
  }

  private static JournalEntry better(JournalEntry earlier, JournalEntry later) {
    if (knowledge(later) <= knowledge(earlier)) {
      return earlier;
    }
    return later.event() instanceof ClusterEvent.OperationEnded ? later : at(earlier.time(), later);
  }

  private static int knowledge(JournalEntry entry) {
    return switch (entry.event()) {
      case ClusterEvent.ConfigurationChanged change -> change.origin().isEmpty() ? 0 : 1;
      case ClusterEvent.ViewChanged view -> view.joined().size();
      case ClusterEvent.NodeLeft left -> left.interrupted().size();
      case ClusterEvent.NodeStarted start -> start.needed().size() + start.survivors().size();
      case ClusterEvent.FencingEnded fencing -> fencing.interrupted().size();
      case ClusterEvent.OperationEnded ended -> ended.call().copied() ? 0 : 1;
      default -> 0;
    };
  }

  private static JournalEntry at(Instant time, JournalEntry one) {
    return new JournalEntry(one.id(), time, one.node(), one.role(), one.event());
  }
}

package io.systole.admin.timeline;

import io.systole.node.journal.ClusterEvent;
import io.systole.node.journal.JournalEntry;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Finds false node losses: a cut-off node records the others as lost, though they still run. */
final class FalseNodeLossFinder {

  /** The two sides of a split cluster are assumed to notice the split within this time. */
  private static final Duration NOTICE = Duration.ofMinutes(1);

  private FalseNodeLossFinder() {}

  /**
   * Returns the ids of the false node losses. For example, node A lacks quorum and reports B as
   * lost. If a node with quorum reports A as lost at about the same time, A's report is false.
   */
  static Set<String> seenFromMinority(List<JournalEntry> entries) {
    List<JournalEntry> withQuorum = losses(entries, true);
    return losses(entries, false).stream()
        .filter(seen -> withQuorum.stream().anyMatch(loss -> isOfRecorder(loss, seen)))
        .map(JournalEntry::id)
        .collect(Collectors.toSet());
  }

  private static List<JournalEntry> losses(List<JournalEntry> entries, boolean quorate) {
    return entries.stream()
        .filter(entry ->
            entry.event() instanceof ClusterEvent.NodeLeft left && left.quorate() == quorate)
        .toList();
  }

  private static boolean isOfRecorder(JournalEntry loss, JournalEntry seen) {
    return loss.event() instanceof ClusterEvent.NodeLeft left
        && left.node().equals(seen.node())
        && Duration.between(loss.time(), seen.time()).abs().compareTo(NOTICE) < 0;
  }
}

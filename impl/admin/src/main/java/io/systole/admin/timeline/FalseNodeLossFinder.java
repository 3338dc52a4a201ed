package io.systole.admin.timeline;

import io.systole.node.journal.ClusterEvent;
import io.systole.node.journal.JournalEntry;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Finds false node losses: a cut-off node records the others as lost, though they still run. */
final class FalseNodeLossFinder {

  /** The most time between the moments at which the two sides of a partition notice the split. */
  private static final Duration NOTICE = Duration.ofMinutes(1);

  private FalseNodeLossFinder() {}

  /**
   * The ids of the node losses that a cut-off node recorded. A node counts as cut off if it had no
   * quorum, and a node with quorum recorded it as lost at about the same time.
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

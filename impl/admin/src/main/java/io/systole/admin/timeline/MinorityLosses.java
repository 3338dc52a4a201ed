package io.systole.admin.timeline;

import io.systole.node.journal.ClusterEvent;
import io.systole.node.journal.JournalEntry;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Finds the node losses that only a cut-off node recorded, while the services went on. */
final class MinorityLosses {

  /** The two sides of a split notice it within this time of each other. */
  private static final Duration NOTICE = Duration.ofMinutes(1);

  private MinorityLosses() {}

  /** The ids of node losses seen without quorum, by a node that the others lost at that time. */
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

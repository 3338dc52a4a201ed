package io.systole.admin.timeline;

import com.google.common.collect.ImmutableList;
import io.systole.admin.AdminException;
import io.systole.admin.access.Session;
import io.systole.node.journal.ClusterEvent;
import io.systole.node.journal.JournalCodec;
import io.systole.node.journal.JournalEntry;
import io.systole.xml.Element;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** The events of a cluster, the oldest first. */
public record Timeline(ImmutableList<Event> events, ImmutableList<Gap> gaps) {

  /** How much attention an event needs. */
  public enum Level {
    INFO,
    WARN,
    ERROR
  }

  /**
   * One event, even if several nodes have recorded it.
   *
   * @param time the time by the clock of {@code node}
   * @param cause the id of the event that caused this event
   * @param fromMinority whether the event is a node loss that only a cut-off node has seen
   */
  public record Event(
      String id,
      Instant time,
      String node,
      String role,
      Level level,
      String text,
      Optional<String> cause,
      boolean fromMinority,
      ClusterEvent facts) {}

  /** A node whose events are missing, wholly or in part. */
  public record Gap(String node, String reason) {}

  /** Reads the journals of the nodes. Users whom access lists restrict are refused. */
  public static Timeline read(Session session, TimelineScope selection) throws AdminException {
    return NodeJournals.read(session, selection);
  }

  /** Merges entries, and finds their causes. */
  public static Timeline of(List<JournalEntry> entries, ImmutableList<Gap> gaps) {
    List<JournalEntry> merged = EventMerger.merged(entries);
    List<JournalEntry> ordered =
        Stream.concat(ClusterOutageFinder.among(entries, merged).stream(), merged.stream())
            .sorted(Comparator.comparing(JournalEntry::time).thenComparingInt(Timeline::rank))
            .toList();
    Set<String> minority = FalseNodeLossFinder.seenFromMinority(ordered);
    Map<String, String> causes =
        EventCauseFinder.of(ordered.stream().filter(one -> !minority.contains(one.id())).toList());
    return new Timeline(
        ordered.stream()
            .map(entry ->
                new Event(
                    entry.id(),
                    entry.time(),
                    entry.node(),
                    entry.role(),
                    EventTexts.level(entry.event()),
                    EventTexts.sentence(entry.event()),
                    Optional.ofNullable(causes.get(entry.id())),
                    minority.contains(entry.id()),
                    entry.event()))
            .collect(ImmutableList.toImmutableList()),
        gaps);
  }

  /** Formats each event like a log line, followed by indented details. */
  public ImmutableList<String> lines() {
    Map<String, Event> byId = new HashMap<>();
    events.forEach(event -> byId.put(event.id(), event));
    return events.stream()
        .flatMap(event -> EventTexts.lines(event, event.cause().map(byId::get)).stream())
        .collect(ImmutableList.toImmutableList());
  }

  /** The events as XML, to be sent to a node that is collecting a timeline. */
  public Element journal() {
    return Element.of("journal", "more", Boolean.toString(!gaps.isEmpty()))
        .withChildren(
            events.stream()
                .filter(one -> !(one.facts() instanceof ClusterEvent.AllNodesLost))
                .map(one ->
                    new JournalEntry(one.id(), one.time(), one.node(), one.role(), one.facts()))
                .map(JournalCodec::write)
                .toList());
  }

  /** Sorts decisions last within a millisecond, after the operation results that caused them. */
  private static int rank(JournalEntry entry) {
    return entry.event() instanceof ClusterEvent.Decided ? 1 : 0;
  }
}

package io.systole.admin.past;

import static com.google.common.collect.ImmutableList.toImmutableList;

import com.google.common.collect.ImmutableList;
import io.systole.admin.AdminException;
import io.systole.admin.AdminException.Kind;
import io.systole.admin.access.Session;
import io.systole.admin.snapshots.SnapshotEntry;
import io.systole.admin.snapshots.SnapshotFetcher;
import io.systole.admin.timeline.EventTexts;
import io.systole.admin.timeline.TimeSpan;
import io.systole.admin.timeline.Timeline;
import io.systole.admin.timeline.TimelineScope;
import io.systole.kernel.NodeName;
import io.systole.node.journal.ClusterEvent;
import io.systole.node.snapshots.Snapshot;
import io.systole.node.snapshots.SnapshotQuery;
import io.systole.node.snapshots.SnapshotQuery.Order;
import java.time.Duration;
import java.time.Instant;
import java.time.ZonedDateTime;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Finds the snapshot that shows the cluster at an earlier time. */
public final class PastSnapshot {

  /** How many snapshots each node lists. One is not enough, because the newest may be damaged. */
  private static final int CANDIDATES = 3;

  private static final int MAX_EVENTS = 10;
  private static final long MAX_JOURNAL_BYTES = 1_000_000;

  /** How far in the future a requested time may be, since another node's clock may be ahead. */
  private static final Duration CLOCK_DIFFERENCE = Duration.ofMinutes(1);

  private final Session session;
  private final TimelineScope selection;
  private final SnapshotFetcher archive;
  private final SnapshotEntry kept;
  private final Snapshot snapshot;
  private final List<String> notes = new ArrayList<>();

  private record Found(SnapshotEntry kept, Snapshot snapshot) {}

  private PastSnapshot(
      Session session, TimelineScope selection, SnapshotFetcher archive, Found found) {
    this.session = session;
    this.selection = selection;
    this.archive = archive;
    this.kept = found.kept();
    this.snapshot = found.snapshot();
  }

  /**
   * Selects everything up to {@code time}, given in any format of {@link TimeSpan#time}.
   *
   * @param nodes the nodes to ask; empty for all
   * @param ssh whether to use ssh for a node that does not answer otherwise
   */
  public static TimelineScope when(String time, ZonedDateTime now, List<String> nodes, boolean ssh)
      throws AdminException {
    Instant at = TimeSpan.time(time, now).truncatedTo(ChronoUnit.MILLIS);
    if (at.isAfter(now.toInstant().plus(CLOCK_DIFFERENCE))) {
      throw AdminException.usage(
          "'" + time + "' is " + EventTexts.TIME.format(at) + ", which is still to come",
          "For an earlier day give the date too, as in 2026-12-24 14:05.");
    }
    return new TimelineScope(
        new TimeSpan(Instant.EPOCH, at), nodes, List.of(), MAX_JOURNAL_BYTES, ssh);
  }

  /** Asks the nodes for the last snapshot that was taken by the end of the selected time span. */
  public static PastSnapshot at(Session session, TimelineScope selection) throws AdminException {
    SnapshotFetcher archive = SnapshotFetcher.of(session, selection);
    Instant at = selection.span().to();
    List<SnapshotEntry> candidates =
        archive.list(
            new SnapshotQuery(
                SnapshotQuery.span(0, at.toEpochMilli()),
                true,
                Optional.empty(),
                Order.NEWEST_FIRST,
                CANDIDATES));
    List<SnapshotEntry> cutOff = cutOff(candidates);
    for (SnapshotEntry one : candidates) {
      if (cutOff.stream().noneMatch(apart -> apart.node().equals(one.node()))) {
        Optional<Snapshot> read = archive.read(one);
        if (read.isPresent()) {
          PastSnapshot found =
              new PastSnapshot(session, selection, archive, new Found(one, read.get()));
          cutOff.forEach(found::noteCutOff);
          return found;
        }
      }
    }
    throw nothing(archive, at);
  }

  Instant time() {
    return selection.span().to();
  }

  SnapshotFetcher archive() {
    return archive;
  }

  SnapshotEntry kept() {
    return kept;
  }

  Snapshot snapshot() {
    return snapshot;
  }

  /** Describes the snapshot on which an answer is based, and adds the given warnings. */
  Moment moment(List<String> more) throws AdminException {
    ImmutableList.Builder<String> all = ImmutableList.<String>builder().addAll(notes);
    String dc = kept.summary().dc();
    if (archive.reached().stream().noneMatch(node -> NodeName.same(node, dc))) {
      all.add("The plans of " + dc + ", which was the DC then, are not part of this answer.");
    }
    return new Moment(time(), kept.source(), since(), all.addAll(more).build(), archive.gaps());
  }

  /**
   * Finds the nodes that were cut off from the partition with quorum, and returns their last
   * snapshots. Such a snapshot can be the newest of all, but it does not show what the cluster did.
   *
   * @param candidates the snapshots, the newest first
   */
  static List<SnapshotEntry> cutOff(List<SnapshotEntry> candidates) {
    Map<String, SnapshotEntry> newest = new LinkedHashMap<>();
    candidates.forEach(one -> newest.putIfAbsent(one.node(), one));
    return newest.values().stream()
        .filter(one -> newest.values().stream().anyMatch(other -> excludes(other, one)))
        .toList();
  }

  private static boolean excludes(SnapshotEntry majority, SnapshotEntry other) {
    return majority.summary().quorate()
        && !other.summary().quorate()
        && majority.summary().members().stream().noneMatch(one -> NodeName.same(one, other.node()));
  }

  private void noteCutOff(SnapshotEntry apart) {
    notes.add(
        apart.node()
            + " was apart from the others, without quorum, at "
            + EventTexts.TIME.format(apart.time())
            + ". To see its side, add: --nodes "
            + apart.node());
  }

  private ImmutableList<Timeline.Event> since() throws AdminException {
    Instant from = kept.time().plusMillis(1);
    if (from.isAfter(time()) || archive.reached().isEmpty()) {
      return ImmutableList.of();
    }
    TimelineScope between =
        new TimelineScope(
            new TimeSpan(from, time()),
            archive.reached(),
            selection.hidden(),
            selection.maxBytes(),
            selection.ssh());
    List<Timeline.Event> events =
        Timeline.read(session, between).events().stream()
            .filter(PastSnapshot::changesState)
            .toList();
    return events.stream().skip(Math.max(0, events.size() - MAX_EVENTS)).collect(toImmutableList());
  }

  private static boolean changesState(Timeline.Event event) {
    return !event.fromMinority()
        && !(event.facts() instanceof ClusterEvent.Decided)
        && !(event.facts() instanceof ClusterEvent.ProblemLogged);
  }

  private static AdminException nothing(SnapshotFetcher archive, Instant at) throws AdminException {
    Optional<SnapshotEntry> first =
        archive
            .list(
                new SnapshotQuery(
                    SnapshotQuery.span(at.toEpochMilli() + 1, Long.MAX_VALUE),
                    true,
                    Optional.empty(),
                    Order.OLDEST_FIRST,
                    1))
            .stream()
            .findFirst();
    String gaps =
        archive.gaps().stream()
            .map(gap -> " (" + gap.node() + ": " + gap.reason() + ")")
            .collect(Collectors.joining());
    return new AdminException(
        archive.reached().isEmpty() ? Kind.UNAVAILABLE : Kind.NO_SUCH,
        "no plan or state is kept of " + EventTexts.TIME.format(at) + " or before" + gaps,
        first
            .map(one -> "The oldest one is of " + EventTexts.TIME.format(one.time()) + ".")
            .orElse("Ask when the other nodes run, and see: systole options pe-input-series-max"));
  }
}

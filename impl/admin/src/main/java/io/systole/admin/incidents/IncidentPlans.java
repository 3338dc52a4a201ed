package io.systole.admin.incidents;

import static com.google.common.collect.ImmutableList.toImmutableList;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableRangeSet;
import com.google.common.collect.Range;
import io.systole.admin.snapshots.SnapshotEntry;
import io.systole.admin.snapshots.Source;
import io.systole.admin.timeline.Timeline;
import io.systole.kernel.NodeName;
import io.systole.node.journal.ClusterEvent;
import io.systole.node.snapshots.SnapshotQuery;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds the stored plans of an incident, by the times of its planning events. */
final class IncidentPlans {

  /** The longest delay from storing a plan to recording its decisions in the journal. */
  private static final long DELAY_MILLIS = 5000;

  /** Limits both the planning events that are looked up and the plans that each node returns. */
  private static final int MAX_PLANS = 2000;

  private IncidentPlans() {}

  static List<String> nodes(List<Incident> incidents) {
    return incidents.stream()
        .flatMap(IncidentPlans::decisions)
        .map(Timeline.Event::node)
        .distinct()
        .toList();
  }

  static SnapshotQuery query(List<Incident> incidents) {
    List<Range<Long>> spans =
        incidents.stream()
            .flatMap(IncidentPlans::decisions)
            .map(event -> event.time().toEpochMilli())
            .distinct()
            .limit(MAX_PLANS)
            .flatMap(
                millis -> SnapshotQuery.span(millis - DELAY_MILLIS, millis).asRanges().stream())
            .toList();
    return new SnapshotQuery(
        ImmutableRangeSet.unionOf(spans),
        false,
        Optional.empty(),
        SnapshotQuery.Order.NEWEST_FIRST,
        MAX_PLANS);
  }

  /** The plans of one incident, oldest first, taken from the answer to {@link #query}. */
  static ImmutableList<Source> of(Incident incident, List<SnapshotEntry> kept) {
    return decisions(incident)
        .flatMap(event -> kept.stream().filter(plan -> led(plan, event)).limit(1))
        .distinct()
        .sorted(Comparator.comparing(SnapshotEntry::time))
        .map(SnapshotEntry::source)
        .collect(toImmutableList());
  }

  private static boolean led(SnapshotEntry plan, Timeline.Event event) {
    long delay = event.time().toEpochMilli() - plan.name().millis();
    String text = ((ClusterEvent.Decided) event.facts()).text();
    return delay >= 0
        && delay <= DELAY_MILLIS
        && NodeName.same(plan.node(), event.node())
        && (plan.summary().omitted() > 0
            || plan.summary().decisions().stream().anyMatch(one -> one.text().equals(text)));
  }

  private static Stream<Timeline.Event> decisions(Incident incident) {
    return incident.events().stream().filter(one -> one.facts() instanceof ClusterEvent.Decided);
  }
}

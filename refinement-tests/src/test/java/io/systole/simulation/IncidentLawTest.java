package io.systole.simulation;

import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ArrayListMultimap;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableListMultimap;
import com.google.common.collect.Multimap;
import com.google.common.collect.Range;
import com.google.common.collect.RangeSet;
import com.google.common.collect.TreeRangeSet;
import io.systole.admin.incidents.Incident;
import io.systole.admin.incidents.Incidents;
import io.systole.admin.timeline.Timeline;
import io.systole.node.journal.ClusterEvent;
import io.systole.node.journal.JournalEntry;
import io.systole.simulation.calls.Incident.Kind;
import io.systole.simulation.calls.Service;
import io.systole.simulation.calls.Span;
import io.systole.testing.seeds.Seeds;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * The outages of {@code systole incidents} are those that the simulated agents had. The property
 * {@code systole.all=true} adds more layouts.
 */
@Tag("slow")
class IncidentLawTest {

  /**
   * An agent takes so long. The simulator counts an outage from the end of a stop, and the journal
   * from its beginning.
   */
  private static final Duration AGENT = Duration.ofSeconds(3);

  /** The simulator looks once per second. */
  private static final long TOLERANCE_MILLIS = 1500;

  static Stream<String> scenarios() {
    Stream<String> usual = Stream.of("0,follower", "23,from-remote,promotable,notifies,follower");
    Stream<String> further =
        Stream.of(
                "group",
                "migrates,companion",
                "clone,notifies",
                "promotable",
                "reloads",
                "utilization",
                "crowd",
                "from-remote",
                "from-guest",
                "from-bundle")
            .flatMap(features -> Stream.of("1," + features, "2," + features));
    return Seeds.ALL ? Stream.concat(usual, further) : usual;
  }

  @ParameterizedTest
  @MethodSource("scenarios")
  void theOutagesAreThoseOfTheAgents(String name) {
    Scenario scenario = Scenario.parse(name);
    RecordedCluster cluster = scenario.cluster();
    Layout layout = cluster.layout();
    List<JournalEntry> journal = new ArrayList<>();
    cluster.run().cluster().story().keepJournal(journal);
    EventInjector events = new EventInjector(cluster);
    cluster.run().boot();
    Scenario.prepare(cluster, events);
    cluster
        .agents()
        .pace(call ->
            call.is("probe")
                ? RecordedAgents.Pace.QUICK
                : new RecordedAgents.Pace(AGENT, true, RecordedAgents.Pace.AT_THE_END));
    Event breakage = new Event(Event.Type.BREAK, Layout.APP);
    for (Event event :
        List.of(
            new Event(Event.Type.PARAMETER, Layout.APP),
            breakage,
            new Event(Event.Type.BREAK, layout.lead().id()),
            new Event(Event.Type.LOSE, layout.source()))) {
      long from = cluster.recorder().now();
      events.inject(event);
      cluster.awaitRest();
      Timeline timeline = Timeline.of(journal, ImmutableList.of());
      Multimap<String, Range<Long>> real =
          event.type() == Event.Type.PARAMETER
              ? ImmutableListMultimap.of()
              : outages(cluster, from);
      List<Incident.Outage> told =
          Incidents.of(timeline, Optional.empty()).incidents().stream()
              .flatMap(one -> one.outages().stream())
              .filter(one ->
                  one.since().toEpochMilli() >= from && !Layout.REMOTES.contains(one.service()))
              .toList();
      String story =
          name
              + " "
              + event
              + ": "
              + real
              + " against "
              + told
              + "\n"
              + String.join(
                  "\n",
                  timeline.events().stream()
                      .filter(one -> one.time().toEpochMilli() >= from)
                      .map(one -> one.time().toEpochMilli() + " " + one.text())
                      .toList());
      told.forEach(one ->
          assertTrue(real.get(one.service()).stream().anyMatch(span -> matches(one, span)), story));
      long returned = returnOfNode(timeline, from);
      real.forEach((service, span) ->
          assertTrue(
              span.lowerEndpoint() > returned
                  || told.stream()
                      .anyMatch(one -> one.service().equals(service) && matches(one, span)),
              story));
    }
  }

  /** The moves back to a node that has returned are planned, and no part of an incident. */
  private static long returnOfNode(Timeline timeline, long from) {
    return timeline.events().stream()
        .filter(one ->
            switch (one.facts()) {
              case ClusterEvent.ViewChanged view -> !view.joined().isEmpty();
              case ClusterEvent.OperationEnded ended ->
                  Layout.REMOTES.contains(ended.resource())
                      && ended.operation().equals("start")
                      && !ended.result().failed();
              default -> false;
            })
        .mapToLong(one -> one.time().toEpochMilli())
        .filter(time -> time > from)
        .min()
        .orElse(Span.OPEN);
  }

  private static boolean matches(Incident.Outage told, Range<Long> real) {
    long since = told.since().toEpochMilli();
    return real.lowerEndpoint() >= since - told.undetectedMillis() - TOLERANCE_MILLIS
        && real.lowerEndpoint() <= since + AGENT.toMillis() + TOLERANCE_MILLIS
        && Math.abs(since + told.millis().orElse(Span.OPEN) - real.upperEndpoint())
            <= TOLERANCE_MILLIS;
  }

  /** By service, the times in which any of its resources did not work. */
  private static Multimap<String, Range<Long>> outages(RecordedCluster cluster, long from) {
    Layout layout = cluster.layout();
    Map<String, RangeSet<Long>> spans = new TreeMap<>();
    cluster
        .recorder()
        .chronicle(layout)
        .incidents(Kind.OUTAGE)
        .filter(one -> one.span().from() > from)
        .forEach(one ->
            spans
                .computeIfAbsent(
                    new LayoutCib(layout)
                        .top(layout.service(one.subject().replace(Service.promoted(""), ""))),
                    _ -> TreeRangeSet.create())
                .add(Range.closed(one.span().from(), one.span().until())));
    Multimap<String, Range<Long>> all = ArrayListMultimap.create();
    spans.forEach((service, set) -> all.putAll(service, set.asRanges()));
    return all;
  }
}

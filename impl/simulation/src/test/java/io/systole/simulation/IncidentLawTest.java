package io.systole.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ArrayListMultimap;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.Multimap;
import com.google.common.collect.Range;
import com.google.common.collect.RangeSet;
import com.google.common.collect.TreeRangeSet;
import io.systole.admin.incidents.Incident;
import io.systole.admin.incidents.Incidents;
import io.systole.admin.timeline.Timeline;
import io.systole.node.journal.ClusterEvent;
import io.systole.simulation.RecordedAgents.Pace;
import io.systole.simulation.calls.Call;
import io.systole.simulation.calls.Incident.Kind;
import io.systole.simulation.calls.Service;
import io.systole.simulation.calls.Span;
import io.systole.testing.seeds.Seeds;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * The laws of {@code systole incidents}, judged by the simulated agents: each outage after a fault
 * is listed, with its length or as unknown; its phases add up; and no id changes. They also hold
 * for the outages that are listed while the journal of any one node is missing.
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

  private static final int FAULTS = 4;

  static LongStream seeds() {
    // These seeds have a tolerated start in a restart, and a fencing in its decision's millisecond.
    return LongStream.concat(Seeds.range(6, 60), LongStream.of(38, 44, 59)).distinct();
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void theIncidentsAreThoseOfTheWorld(long seed) {
    new Trial(Scenario.drawn(seed)).run();
  }

  private static final class Trial {

    private final Scenario scenario;
    private final RecordedCluster cluster;
    private final Layout layout;
    private final SimulatedJournals journals;
    private final EventInjector events;
    private final Draws draws;
    private List<String> ids = List.of();
    private final List<Long> failedStarts = new ArrayList<>();

    /** By the end of a failed start, the end of the start that has followed it at once. */
    private final Map<Long, Long> secondTries = new TreeMap<>();

    /** The ends of the starts that have succeeded at their first try. */
    private final List<Long> firstTries = new ArrayList<>();

    private Optional<Call> justFailed = Optional.empty();
    private boolean failsStart;
    private long from;

    Trial(Scenario scenario) {
      this.scenario = scenario;
      cluster = scenario.cluster();
      layout = cluster.layout();
      journals = cluster.run().cluster().story().keepJournals();
      events = new EventInjector(cluster);
      draws = new Draws(scenario.seed()).fork(2);
      cluster.run().nodes().values().forEach(node -> node.clock().setRight());
    }

    void run() {
      cluster.run().boot();
      Scenario.prepare(cluster, events);
      cluster
          .agents()
          .pace(call -> {
            boolean repeats = justFailed.map(Call::node).equals(Optional.of(call.node()));
            noteSecondTry(call);
            boolean fails = failsStart && call.is("start") && call.resource().equals(Layout.APP);
            if (fails) {
              failsStart = false;
              justFailed = Optional.of(call);
              failedStarts.add(call.begin() + AGENT.toMillis());
            } else if (!repeats && call.is("start") && call.resource().equals(Layout.APP)) {
              firstTries.add(call.begin() + AGENT.toMillis());
            }
            return call.is("probe") || call.is("monitor")
                ? Pace.QUICK
                : new Pace(AGENT, !fails, Pace.AT_THE_END);
          });
      for (int done = 0; done < FAULTS; done++) {
        from = cluster.recorder().now();
        Event fault = fault();
        events.inject(fault);
        cluster.awaitQuiet();
        long mended = cluster.recorder().now();
        boolean planned = fault.type() == Event.Type.PARAMETER && failsStart;
        failsStart = false;
        events.settle();
        judge(fault, planned ? from : mended);
      }
    }

    private void noteSecondTry(Call call) {
      if (call.resource().equals(Layout.APP)
          && justFailed.map(Call::node).equals(Optional.of(call.node()))) {
        if (call.is("start")) {
          secondTries.put(
              justFailed.orElseThrow().begin() + AGENT.toMillis(), call.begin() + AGENT.toMillis());
        }
        justFailed = Optional.empty();
      }
    }

    private Event fault() {
      List<Event.Type> types =
          List.of(
              Event.Type.BREAK,
              Event.Type.LOSE,
              Event.Type.QUORUM,
              Event.Type.POWER_CUT,
              Event.Type.PARAMETER);
      Event.Type type = types.get(draws.below(types.size()));
      failsStart = type == Event.Type.PARAMETER || draws.chance(200);
      List<Event> all = type.in(layout);
      return type == Event.Type.PARAMETER
          ? new Event(type, Layout.APP)
          : all.get(draws.below(all.size()));
    }

    /** Outages that begin later than {@code until} may be planned ones. */
    private void judge(Event fault, long until) {
      Timeline whole = timeline("");
      Incidents all = Incidents.of(whole, Optional.empty());
      Multimap<String, Range<Long>> real = real();
      long last = Math.min(until, firstReturn(whole));
      real.forEach((service, span) ->
          assertTrue(
              span.lowerEndpoint() > last
                  || told(all).stream()
                      .anyMatch(one -> one.service().equals(service) && covers(one, span)),
              story(fault + ": " + service + " " + span + " is not listed", whole)));
      List<String> now = all.incidents().reverse().stream().map(Incident::id).toList();
      assertEquals(ids, now.subList(0, ids.size()), story(fault + ": an id has changed", whole));
      assertEquals(now.size(), now.stream().distinct().count(), story("an id repeats", whole));
      ids = now;
      List<String> missing = new ArrayList<>(List.of(""));
      missing.addAll(layout.nodes());
      missing.forEach(node -> judgeWithout(node, fault, all));
    }

    private void judgeWithout(String node, Event fault, Incidents all) {
      Timeline timeline = timeline(node);
      Incidents found = Incidents.of(timeline, Optional.empty());
      String trial = fault + " without '" + node + "': ";
      Multimap<String, Range<Long>> real = real();
      for (Incident.Outage one : told(found)) {
        assertTrue(
            isTrue(one, List.copyOf(real.get(one.service()))),
            story(trial + one + " is not so", timeline));
        assertTrue(
            !node.isEmpty() || one.millis().isPresent() || one.atMostMillis().isPresent(),
            story(trial + one + " has no end", timeline));
      }
      for (Incident incident : found.incidents()) {
        incident.outages().forEach(one -> addsUp(incident, one));
        assertTrue(
            incident.outages().isEmpty()
                || all.withId(incident.id()).isPresent()
                || timeline.events().stream().anyMatch(Timeline.Event::fromMinority),
            story(trial + incident.id() + " is lost with the other journal", timeline));
      }
    }

    private Timeline timeline(String without) {
      return Timeline.of(
          journals.entries().stream().filter(one -> !one.node().equals(without)).toList(),
          without.isEmpty()
              ? ImmutableList.of()
              : ImmutableList.of(new Timeline.Gap(without, "it is off")));
    }

    private List<Incident.Outage> told(Incidents found) {
      return found.incidents().stream()
          .flatMap(one -> one.outages().stream())
          .filter(one -> millis(one.since()) >= from && !Layout.REMOTES.contains(one.service()))
          .toList();
    }

    /** The moves back to a node that has returned are planned, and no part of an incident. */
    private long firstReturn(Timeline timeline) {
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
          .mapToLong(one -> millis(one.time()))
          .filter(time -> time > from)
          .min()
          .orElse(Span.OPEN);
    }

    /** By service, the times in which any of its resources did not work. */
    private Multimap<String, Range<Long>> real() {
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
      spans.forEach((service, set) -> all.putAll(service, withFailedStarts(set)));
      return all;
    }

    /** The world counts a resource whose start has failed as running, until its stop. */
    private List<Range<Long>> withFailedStarts(RangeSet<Long> outages) {
      List<Range<Long>> joined = new ArrayList<>();
      for (Range<Long> next : outages.asRanges()) {
        boolean continues =
            !joined.isEmpty()
                && failedStarts.stream()
                    .anyMatch(end -> isNear(end, joined.getLast().upperEndpoint()));
        joined.add(continues ? joined.removeLast().span(next) : next);
      }
      joined.replaceAll(this::withSecondTry);
      return joined;
    }

    /**
     * A start that is tried again has no stop in between, so the world shows no second outage. The
     * outage has really ended if another instance has started together with the failed one.
     */
    private Range<Long> withSecondTry(Range<Long> span) {
      return secondTries.entrySet().stream()
          .filter(one -> firstTries.stream().noneMatch(end -> isNear(end, one.getKey())))
          .filter(one -> isNear(one.getKey(), span.upperEndpoint()))
          .map(one -> Range.closed(span.lowerEndpoint(), one.getValue()))
          .findFirst()
          .orElse(span);
    }

    private Supplier<@Nullable String> story(String finding, Timeline timeline) {
      return () ->
          scenario.name()
              + " "
              + finding
              + "\nreal: "
              + real()
              + timeline.events().stream()
                  .filter(one -> millis(one.time()) >= from)
                  .filter(one -> !(one.facts() instanceof ClusterEvent.ProblemLogged))
                  .map(one -> "\n" + millis(one.time()) + " " + line(timeline, one))
                  .collect(Collectors.joining());
    }
  }

  private static String line(Timeline timeline, Timeline.Event event) {
    return event.node()
        + " "
        + event.text()
        + timeline.events().stream()
            .filter(one -> event.cause().equals(Optional.of(one.id())))
            .map(one -> " < " + millis(one.time()))
            .collect(Collectors.joining());
  }

  private static boolean isNear(long one, long other) {
    return Math.abs(one - other) <= TOLERANCE_MILLIS;
  }

  private static boolean covers(Incident.Outage told, Range<Long> real) {
    return real.lowerEndpoint() >= millis(told.since()) - told.undetectedMillis() - TOLERANCE_MILLIS
        && real.upperEndpoint() <= latestEnd(told) + TOLERANCE_MILLIS;
  }

  /** It begins with a real outage. If it has a length, that outage ends with it. */
  private static boolean isTrue(Incident.Outage told, List<Range<Long>> real) {
    long since = millis(told.since());
    return real.stream()
        .filter(span -> span.lowerEndpoint() <= since + AGENT.toMillis() + TOLERANCE_MILLIS)
        .filter(span -> span.upperEndpoint() >= since)
        .filter(span -> told.millis().isEmpty() || covers(told, span))
        .anyMatch(span ->
            told.millis().isPresent()
                ? Math.abs(latestEnd(told) - span.upperEndpoint()) <= TOLERANCE_MILLIS
                : span.upperEndpoint() <= latestEnd(told) + TOLERANCE_MILLIS);
  }

  private static void addsUp(Incident incident, Incident.Outage outage) {
    long length = outage.millis().orElse(0);
    assertEquals(length, outage.shares().stream().mapToLong(Incident.Share::millis).sum());
    RangeSet<Long> blank = TreeRangeSet.create();
    blank.add(Range.closedOpen(millis(outage.since()), millis(outage.since()) + length));
    incident.phases().stream()
        .filter(phase -> !phase.action().equals(Incident.DETECTION))
        .forEach(phase ->
            blank.remove(
                Range.closedOpen(millis(phase.begin()), millis(phase.begin()) + phase.millis())));
    assertTrue(blank.isEmpty(), () -> blank + " has no phase in " + incident);
  }

  private static long latestEnd(Incident.Outage told) {
    return told.longestMillis().isPresent()
        ? millis(told.earliest()) + told.longestMillis().getAsLong()
        : Long.MAX_VALUE / 2;
  }

  /** The time of the simulation. */
  private static long millis(Instant time) {
    return Duration.between(SimulatedClock.RIGHT_START, time).toMillis();
  }
}

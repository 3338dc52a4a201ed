package io.systole.simulation;

import com.google.common.base.Joiner;
import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableMultiset;
import com.google.common.collect.Lists;
import io.systole.simulation.RecordedAgents.Pace;
import io.systole.simulation.calls.Call;
import io.systole.simulation.calls.Finding;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/**
 * One run of a scenario in which one step is slow, and events come at that step.
 *
 * @param step without one, the events come as the work begins
 * @param events they come at once, except that {@link Event#NONE} delays the following ones
 */
record Play(Scenario scenario, Optional<Scenario.Step> step, Moment moment, List<Event> events) {

  private static final String NO_STEP = "none";

  /** Long enough for a fencing and a boot. */
  private static final long PAUSE_MILLIS = 25_000;

  /** The moments of a step at which the first event can come. */
  enum Moment {
    /** The order is on its way to the agent. */
    BEFORE,
    /** A fifth of the time has passed. The agent acts only at its end. */
    EARLY,
    /** A fifth of the time has passed, and the agent has acted. A migrating machine has moved. */
    LATE,
    /** The result is on its way to the DC. */
    AFTER
  }

  /** Reads a name such as {@code 7,migrates/migrate_to:app@n1/late/lose:n2+mend}. */
  static Play parse(String name) {
    List<String> words = Splitter.on('/').splitToList(name);
    if (words.size() != 4) {
      throw new IllegalArgumentException("a play is SCENARIO/STEP/MOMENT/EVENTS, not " + name);
    }
    Moment moment = Moment.valueOf(words.get(2).toUpperCase(Locale.ROOT));
    List<Event> events = Splitter.on('+').splitToStream(words.get(3)).map(Event::parse).toList();
    Scenario scenario = Scenario.parse(words.get(0));
    for (Event event : events) {
      if (!event.type().in(scenario.layout()).contains(event)) {
        throw new IllegalArgumentException("the scenario has no event " + event);
      }
    }
    if (words.get(1).equals(NO_STEP)) {
      return new Play(scenario, Optional.empty(), moment, events);
    }
    List<Scenario.Step> steps = scenario.steps();
    Scenario.Step step =
        steps.stream()
            .filter(one -> one.name().equals(words.get(1)))
            .findFirst()
            .orElseThrow(() ->
                new IllegalArgumentException(
                    "the steps of the scenario are "
                        + Lists.transform(steps, Scenario.Step::name)));
    return new Play(scenario, Optional.of(step), moment, events);
  }

  String name() {
    return String.join(
        "/",
        scenario.name(),
        step.map(Scenario.Step::name).orElse(NO_STEP),
        moment.name().toLowerCase(Locale.ROOT),
        Joiner.on('+').join(events));
  }

  Verdict run(Set<Detail> details) {
    RecordedCluster cluster = scenario.cluster();
    cluster.keep(details);
    EventInjector injector = new EventInjector(cluster);
    List<Finding> findings =
        cluster.judge(() -> {
          Scenario.prepare(cluster, injector);
          long last = arrange(cluster, injector);
          scenario.begin(injector);
          cluster.runFor(Duration.ofMillis(last - cluster.recorder().now()).plusSeconds(1));
          cluster.awaitQuiet();
          cluster.agents().pace(_ -> Pace.QUICK);
          injector.settle();
        });
    Set<Event.Type> happened = injector.takeHappened();
    return new Verdict(
        "play " + name(),
        findings,
        new Verdict.Extent(
            happened.size(), Pairs.of(scenario.features(), happened), ImmutableMultiset.of()),
        () -> cluster.story(findings, details));
  }

  /**
   * Returns the time of the last event. Until the step, the run equals the undisturbed one. So the
   * step's time is known.
   */
  private long arrange(RecordedCluster cluster, EventInjector injector) {
    Draws draws = new Draws(scenario.seed()).fork(step.map(one -> one.name().hashCode()).orElse(0));
    Duration takes = draws.chance(50) ? RecordedAgents.LONGEST : draws.seconds(90, 130);
    long now = cluster.recorder().now();
    long begin = step.map(slow -> slow.first().begin()).orElse(now);
    long first =
        switch (moment) {
          case BEFORE -> begin - 1 - draws.below(10);
          case EARLY, LATE -> begin + takes.toMillis() / 5;
          case AFTER -> begin + takes.toMillis() + 1 + draws.below(5);
        };
    long at = Math.max(first, now);
    for (Event event : events) {
      // The slow call shows only after its beginning that it fails.
      long due = event.type() == Event.Type.FAIL ? Math.max(at, begin + 1) : at;
      cluster.run().time().at(Duration.ofMillis(due), () -> injector.inject(event));
      at += event.equals(Event.NONE) ? PAUSE_MILLIS : 0;
    }
    Pace pace =
        new Pace(
            takes,
            events.stream().noneMatch(event -> event.type() == Event.Type.FAIL),
            moment == Moment.LATE ? 100 : Pace.AT_THE_END);
    List<Call> waiting = new ArrayList<>(step.map(Scenario.Step::calls).orElse(List.of()));
    cluster
        .agents()
        .pace(call ->
            call.begin() >= Math.min(first, begin)
                    && waiting.removeIf(one ->
                        one.is(call.action())
                            && one.node().equals(call.node())
                            && one.resource().equals(call.resource()))
                ? pace
                : Pace.QUICK);
    return at;
  }
}

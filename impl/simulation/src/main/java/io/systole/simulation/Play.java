package io.systole.simulation;

import com.google.common.base.Splitter;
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
 * One run of a scenario in which one step is slow, and one event comes at that step.
 *
 * @param number of the step, from 1; with 0 no step is slow
 */
record Play(
    Scenario scenario, int number, Optional<Scenario.Step> step, Moment moment, Event event) {

  /** The moments of a step at which an event can come. */
  enum Moment {
    /** The order is on its way to the agent. */
    BEFORE,
    /** A fifth of the time has passed. A migrating machine has moved. */
    DURING,
    /** The result is on its way to the DC. */
    AFTER
  }

  /** The play without a slow step and without an event. */
  static Play plain(Scenario scenario) {
    return new Play(scenario, 0, Optional.empty(), Moment.DURING, Event.NONE);
  }

  /** Reads a name such as {@code 2/1/during/lose:n3}. */
  static Play parse(String name) {
    List<String> words = Splitter.on('/').splitToList(name);
    if (words.size() != 4) {
      throw new IllegalArgumentException("a play is SCENARIO/STEP/MOMENT/EVENT, not " + name);
    }
    Event event = Event.parse(words.get(3));
    Scenario scenario = new Scenario(Long.parseLong(words.get(0)), event.type() == Event.Type.JOIN);
    int number = Integer.parseInt(words.get(1));
    if (number == 0) {
      return plain(scenario);
    }
    List<Scenario.Step> steps = scenario.steps();
    if (number < 0 || number > steps.size()) {
      throw new IllegalArgumentException("the scenario has " + steps.size() + " steps");
    }
    return new Play(
        scenario,
        number,
        Optional.of(steps.get(number - 1)),
        Moment.valueOf(words.get(2).toUpperCase(Locale.ROOT)),
        event);
  }

  String name() {
    return scenario.seed()
        + "/"
        + number
        + "/"
        + moment.name().toLowerCase(Locale.ROOT)
        + "/"
        + event;
  }

  Verdict run(Set<Detail> details) {
    RecordedCluster cluster = scenario.cluster();
    cluster.keep(details);
    EventInjector events = new EventInjector(cluster);
    List<Finding> findings =
        cluster.judge(() -> {
          scenario.prepare(cluster, events);
          step.ifPresent(slow -> arrange(cluster, events, slow));
          scenario.begin(events);
          cluster.awaitQuiet();
          events.mend();
          cluster.awaitRest();
          events.checkAllTaken();
        });
    return new Verdict(
        "play " + name(),
        findings,
        step.isPresent() ? 1 : 0,
        () -> cluster.story(findings, details));
  }

  /** Until the step, the run equals the undisturbed one. So the step's time is known. */
  private void arrange(RecordedCluster cluster, EventInjector events, Scenario.Step slow) {
    Draws draws = new Draws(name().hashCode()).fork(0);
    Duration takes = draws.chance(100) ? RecordedAgents.LONGEST : draws.seconds(70, 120);
    long begin = slow.first().begin();
    long at =
        switch (moment) {
          case BEFORE -> begin - 1 - draws.below(10);
          case DURING -> begin + takes.toMillis() / 5;
          case AFTER -> begin + takes.toMillis() + 1 + draws.below(5);
        };
    cluster
        .run()
        .time()
        .at(Duration.ofMillis(Math.max(at, cluster.recorder().now())), () -> events.inject(event));
    List<Call> waiting = new ArrayList<>(slow.calls());
    cluster
        .agents()
        .pace(call ->
            call.begin() >= Math.min(at, begin)
                    && waiting.removeIf(one ->
                        one.is(call.action())
                            && one.node().equals(call.node())
                            && one.resource().equals(call.resource()))
                ? new Pace(
                    takes,
                    event.type() != Event.Type.FAIL,
                    call.is("migrate_to") ? 100 : Pace.AT_THE_END)
                : Pace.QUICK);
  }
}

package io.systole.simulation;

import com.google.common.collect.ImmutableSet;
import io.systole.simulation.calls.Service;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** Lists the plays of a scenario: each event, at each moment of each step. */
final class Sweep {

  /** The whole sweep has one scenario per subject. */
  static final int SCENARIOS = Layout.SUBJECTS.size();

  private Sweep() {}

  static List<Play> plays(long seed) {
    Scenario usual = new Scenario(seed, false);
    Layout layout = usual.layout();
    List<Play> plays = new ArrayList<>(List.of(Play.plain(usual)));
    add(plays, usual, step -> events(layout, step));
    add(
        plays,
        new Scenario(seed, true),
        _ -> List.of(new Event(Event.Type.JOIN, layout.bystander())));
    if (plays.size() == 1 && plays.getFirst().run(ImmutableSet.of()).findings().isEmpty()) {
      throw new BrokenPromise(Promise.FAULTS_TAKE_EFFECT, "scenario " + seed + " calls no agent");
    }
    return plays;
  }

  /** Draws plays of the whole sweep, equally many of each scenario. */
  static List<Play> sample(int perScenario, long seed) {
    Draws draws = new Draws(seed).fork(0);
    List<Play> sample = new ArrayList<>();
    for (int scenario = 0; scenario < SCENARIOS; scenario++) {
      List<Play> left = new ArrayList<>(plays(scenario));
      for (int i = 0; i < perScenario && !left.isEmpty(); i++) {
        sample.add(left.remove(draws.below(left.size())));
      }
    }
    return sample;
  }

  private static void add(
      List<Play> plays, Scenario scenario, Function<Scenario.Step, List<Event>> events) {
    int number = 0;
    for (Scenario.Step step : scenario.steps()) {
      number++;
      for (Event event : events.apply(step)) {
        for (Play.Moment moment : Play.Moment.values()) {
          if (moment == Play.Moment.DURING || hasMoment(event)) {
            plays.add(new Play(scenario, number, Optional.of(step), moment, event));
          }
        }
      }
    }
  }

  /** Only a later monitor notices a broken resource, so milliseconds make no difference. */
  private static boolean hasMoment(Event event) {
    return event.type() != Event.Type.NONE
        && event.type() != Event.Type.FAIL
        && event.type() != Event.Type.BREAK;
  }

  /** Each node leaves and is lost, which covers the performer, the target, bystander and DC. */
  private static List<Event> events(Layout layout, Scenario.Step step) {
    String performer = step.first().host();
    List<Event> events = new ArrayList<>();
    for (String node : layout.nodes()) {
      events.addAll(on(node, Event.Type.LOSE, Event.Type.LEAVE));
    }
    layout.remoteNode().ifPresent(node -> events.addAll(on(node, Event.Type.LOSE)));
    events.addAll(
        on(
            performer,
            Event.Type.QUORUM,
            Event.Type.KILL_CONTROLLER,
            Event.Type.KILL_EXECUTOR,
            Event.Type.KILL_CIB));
    events.addAll(on(step.dc(), Event.Type.KILL_CONTROLLER, Event.Type.KILL_SCHEDULER));
    events.addAll(
        on("", Event.Type.NONE, Event.Type.ATTRIBUTE, Event.Type.MAINTENANCE, Event.Type.REVOKE));
    events.addAll(on(layout.source(), Event.Type.MOVE));
    events.addAll(on(Layout.APP, Event.Type.PARAMETER, Event.Type.DELETE, Event.Type.BREAK));
    events.addAll(
        on(Layout.unrelatedOn(layout.bystander()), Event.Type.BREAK, Event.Type.REFRESH_DELETE));
    if (!step.first().is("fence")) {
      events.addAll(on("", Event.Type.FAIL));
    }
    if (!layout.service(Layout.APP).is(Service.Trait.UNPROBED)) {
      events.addAll(on(Layout.APP, Event.Type.REFRESH));
    }
    return events.stream().distinct().toList();
  }

  private static List<Event> on(String subject, Event.Type... types) {
    return Stream.of(types).map(type -> new Event(type, subject)).toList();
  }
}

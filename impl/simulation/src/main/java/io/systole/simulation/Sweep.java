package io.systole.simulation;

import com.google.common.collect.ImmutableList;
import io.systole.simulation.calls.Call;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Lists and draws the plays of a scenario. */
record Sweep(Scenario scenario, List<Scenario.Step> steps) {

  private static final ImmutableList<Event.Type> TYPES = ImmutableList.copyOf(Event.Type.values());

  private static final ImmutableList<Event.Type> LOSSES =
      ImmutableList.of(
          Event.Type.LOSE,
          Event.Type.STRAND,
          Event.Type.LOSE_HOST,
          Event.Type.KILL_REMOTE,
          Event.Type.END_REMOTE,
          Event.Type.KILL_EXECUTOR,
          Event.Type.REFRESH);

  static Sweep of(Scenario scenario) {
    return new Sweep(scenario, scenario.steps());
  }

  /** Each event, at each moment of each step. */
  List<Play> all() {
    List<Play> plays = new ArrayList<>();
    for (Scenario.Step step : steps) {
      for (Event event :
          TYPES.stream().flatMap(type -> type.in(scenario.layout()).stream()).toList()) {
        for (Play.Moment moment : Play.Moment.values()) {
          plays.add(new Play(scenario, Optional.of(step), moment, List.of(event)));
        }
      }
    }
    return plays;
  }

  /**
   * A play with one to three events. Half of the plays have only losses, and half end with a move,
   * since a double run needs a reason to start elsewhere.
   */
  Play drawn(Draws draws) {
    List<Event.Type> pool = draws.chance(500) ? TYPES : LOSSES;
    List<Event.Type> types =
        new ArrayList<>(
            draws
                .shuffled(pool.stream().filter(this::allows).toList())
                .subList(0, 1 + draws.below(2)));
    if (draws.chance(500)) {
      types.add(draws.pick(List.of(Event.Type.MOVE, Event.Type.EVICT)));
    }
    return drawn(types, draws);
  }

  /** A play with events of these types. */
  Play drawn(List<Event.Type> types, Draws draws) {
    // A step keeps its chance when a change of the daemons adds or removes another one.
    int salt = draws.below(Integer.MAX_VALUE);
    Optional<Scenario.Step> step =
        steps.stream()
            .max(
                Comparator.comparingInt(
                    one -> new Draws(salt).fork(one.name().hashCode()).below(weight(one.first()))));
    Play.Moment moment =
        draws.pick(
            draws.chance(600)
                ? List.of(Play.Moment.EARLY, Play.Moment.LATE)
                : List.of(Play.Moment.values()));
    List<Event> events = new ArrayList<>();
    for (Event.Type type : types) {
      if (!events.isEmpty() && draws.chance(300)) {
        events.add(Event.NONE);
      }
      events.add(draws.pick(type.in(scenario.layout())));
    }
    return new Play(scenario, step, moment, List.copyOf(events));
  }

  boolean allows(Event.Type type) {
    return !type.in(scenario.layout()).isEmpty() && !(type == Event.Type.FAIL && steps.isEmpty());
  }

  /** Most steps are notifications and probes, but the others find more faults. */
  private static int weight(Call call) {
    return call.isNotification() || call.is("probe") ? 600 : 1000;
  }
}

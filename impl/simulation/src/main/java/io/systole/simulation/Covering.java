package io.systole.simulation;

import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Lists;
import com.google.common.collect.Sets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Draws few plays in which each possible pair occurs (see {@link Pairs}). The scenarios are a
 * covering array, built greedily. Each type of event is then given to enough of them.
 */
final class Covering {

  /** Each scenario is the best of so many draws. */
  private static final int CANDIDATES = 100;

  private static final int EVENTS_PER_PLAY = 4;

  /** An event may find nothing to act on. Its pairs then get another play, in the next wave. */
  private static final int MAX_WAVES = 16;

  /** Later waves try any scenario, since the event may never find a subject in the best one. */
  private static final int GREEDY_WAVES = 8;

  private final long seed;
  private final Draws draws;

  Covering(long seed) {
    this.seed = seed;
    this.draws = new Draws(seed).fork(2);
  }

  /** Hands waves of plays to a runner, which has to add their verdicts to the tally. */
  void play(Tally tally, Consumer<List<Play>> runner) {
    List<Sweep> sweeps = scenarios().parallelStream().map(Sweep::of).toList();
    for (int wave = 0; wave < MAX_WAVES; wave++) {
      Map<Sweep, List<Event.Type>> events = new LinkedHashMap<>();
      sweeps.forEach(sweep -> events.put(sweep, new ArrayList<>()));
      Draws order = draws.fork(wave);
      for (Event.Type type : Event.Type.values()) {
        takers(type, order.shuffled(sweeps), tally, wave < GREEDY_WAVES ? Integer.MAX_VALUE : 1)
            .forEach(sweep -> Objects.requireNonNull(events.get(sweep)).add(type));
      }
      List<Play> plays = new ArrayList<>();
      for (Map.Entry<Sweep, List<Event.Type>> one : events.entrySet()) {
        plays.addAll(plays(one.getKey(), one.getValue(), wave));
      }
      runner.accept(plays);
    }
  }

  List<Scenario> scenarios() {
    Set<List<Feature>> missing = Pairs.ofFeatures();
    List<Scenario> scenarios = new ArrayList<>();
    while (!missing.isEmpty()) {
      List<List<Feature>> wanted = List.copyOf(missing);
      ImmutableSet<Feature> best =
          Stream.generate(() -> Feature.complete(draws.pick(wanted), draws).orElseThrow())
              .limit(CANDIDATES)
              .map(features ->
                  Map.entry(
                      features, Pairs.among(features).stream().filter(missing::contains).count()))
              .max(Map.Entry.comparingByValue())
              .orElseThrow()
              .getKey();
      Pairs.among(best).forEach(missing::remove);
      scenarios.add(new Scenario(seed + scenarios.size(), best));
    }
    return scenarios;
  }

  /**
   * Few scenarios that together have each feature that has not yet met this type of event.
   *
   * @param enough a scenario with so many of those features is as good as any other
   */
  private static List<Sweep> takers(Event.Type type, List<Sweep> sweeps, Tally tally, int enough) {
    List<Sweep> able = sweeps.stream().filter(sweep -> sweep.allows(type)).toList();
    Set<Feature> missing = EnumSet.noneOf(Feature.class);
    able.forEach(sweep -> missing.addAll(sweep.scenario().features()));
    missing.removeIf(feature -> tally.hasPair(Pairs.name(feature, type)));
    List<Sweep> takers = new ArrayList<>();
    while (!missing.isEmpty()) {
      Sweep best =
          Collections.max(
              able,
              Comparator.comparingInt(sweep ->
                  Math.min(
                      enough, Sets.intersection(missing, sweep.scenario().features()).size())));
      missing.removeAll(best.scenario().features());
      takers.add(best);
    }
    return takers;
  }

  /** In the first wave each scenario has a play, and events share one. */
  private static List<Play> plays(Sweep sweep, List<Event.Type> types, int wave) {
    Draws own = new Draws(sweep.scenario().seed()).fork(10 + wave);
    if (wave == 0 && types.isEmpty()) {
      return List.of(sweep.drawn(own));
    }
    return Lists.partition(own.shuffled(types), wave == 0 ? EVENTS_PER_PLAY : 1).stream()
        .map(some -> sweep.drawn(some, own))
        .toList();
  }
}

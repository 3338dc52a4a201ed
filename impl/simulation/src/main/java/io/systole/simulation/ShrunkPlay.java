package io.systole.simulation;

import com.google.common.collect.ImmutableSet;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Removes the features and events of a play that a finding does not need. */
final class ShrunkPlay {

  private ShrunkPlay() {}

  /**
   * Returns the smallest play that was found with a finding of that kind.
   *
   * @throws IllegalArgumentException if the play itself has none
   */
  static Play of(Play play, String kind) {
    if (!finds(play, kind)) {
      throw new IllegalArgumentException("the play has no finding of the kind " + kind);
    }
    Play best = play;
    for (int i = play.events().size() - 1; i >= 0; i--) {
      List<Event> fewer = new ArrayList<>(best.events());
      fewer.remove(i);
      Play next =
          new Play(
              best.scenario(),
              best.step(),
              best.moment(),
              fewer.isEmpty() ? List.of(Event.NONE) : fewer);
      best = finds(next, kind) ? next : best;
    }
    for (Feature feature : play.scenario().features().asList().reverse()) {
      if (!feature.isUsual()) {
        best = without(best, feature).filter(next -> finds(next, kind)).orElse(best);
      }
    }
    return best;
  }

  /** Empty if an event or another feature needs the feature. */
  private static Optional<Play> without(Play play, Feature feature) {
    Scenario scenario =
        new Scenario(
            play.scenario().seed(),
            Feature.complete(
                    play.scenario().features().stream()
                        .filter(one -> one != feature && !one.isUsual())
                        .toList())
                .orElseThrow());
    if (scenario.equals(play.scenario())
        || !play.events().stream()
            .allMatch(one -> one.type().in(scenario.layout()).contains(one))) {
      return Optional.empty();
    }
    Optional<Scenario.Step> step =
        play.step()
            .flatMap(old ->
                scenario.steps().stream().filter(one -> one.name().equals(old.name())).findFirst());
    return Optional.of(new Play(scenario, step, play.moment(), play.events()));
  }

  private static boolean finds(Play play, String kind) {
    return play.run(ImmutableSet.of()).findings().stream().anyMatch(one -> one.kind().equals(kind));
  }
}

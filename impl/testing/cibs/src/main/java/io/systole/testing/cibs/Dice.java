package io.systole.testing.cibs;

import com.google.common.collect.ImmutableMap;
import java.util.EnumMap;
import java.util.Map;
import java.util.Random;
import java.util.SplittableRandom;

/**
 * The random choices for one CIB. Each trait has a sequence of its own, so a further trait changes
 * only the parts that depend on it.
 */
final class Dice {
  private final Map<Trait, Random> sequences = new EnumMap<>(Trait.class);
  private final ImmutableMap<Trait, Integer> percents;
  private final long seed;

  Dice(long seed, ImmutableMap<Trait, Integer> percents) {
    this.seed = seed;
    this.percents = percents;
  }

  boolean allows(Trait trait) {
    return percents.getOrDefault(trait, 0) > 0;
  }

  /** Draws whether the trait occurs at one place. */
  boolean has(Trait trait) {
    return allows(trait) && below(trait, 100) < percents.getOrDefault(trait, 0);
  }

  /** One of the texts if the trait occurs at this place, else the empty text. */
  String text(Trait trait, String... choices) {
    return has(trait) ? pick(trait, choices) : "";
  }

  String pick(Trait trait, String... choices) {
    return choices[below(trait, choices.length)];
  }

  int below(Trait trait, int bound) {
    return sequences.computeIfAbsent(trait, _ -> sequence(trait.name())).nextInt(bound);
  }

  /** The first values of {@link Random} are alike for neighbouring seeds, so the seed is mixed. */
  Random sequence(String name) {
    return new Random(new SplittableRandom(seed * 1_000_003 + name.hashCode()).nextLong());
  }
}

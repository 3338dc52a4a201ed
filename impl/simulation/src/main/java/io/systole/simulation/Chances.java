package io.systole.simulation;

import java.time.Duration;
import java.util.EnumMap;
import java.util.Map;
import java.util.Objects;

/** All that is left to chance in a run. */
final class Chances {

  private final Map<RandomStream, Draws> draws = new EnumMap<>(RandomStream.class);
  private final Duration longestSync;

  /**
   * @param longestSync of a write to a disk
   */
  Chances(long seed, Duration longestSync) {
    Draws all = new Draws(seed);
    int number = 0;
    for (RandomStream concern : RandomStream.values()) {
      draws.put(concern, all.fork(++number));
    }
    this.longestSync = longestSync;
  }

  Draws of(RandomStream concern) {
    return Objects.requireNonNull(draws.get(concern));
  }

  /** How long a write takes until it is on the disk. */
  Duration syncTime() {
    return of(RandomStream.DISKS).between(Duration.ofMillis(1), longestSync);
  }
}

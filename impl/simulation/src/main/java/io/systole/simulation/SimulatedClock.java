package io.systole.simulation;

import com.google.common.collect.ImmutableList;
import java.time.Duration;
import java.time.Instant;

/** The time of day of one node. It may show any date from 1970 to 2200. No timer follows it. */
final class SimulatedClock {

  static final Instant RIGHT_START = Instant.parse("2026-01-01T00:00:00Z");

  /** No daemon starts in the first seconds of a boot. */
  private static final Instant EARLIEST = Instant.parse("1970-01-01T00:00:10Z");

  private static final Instant LATEST = Instant.parse("2200-01-01T00:00:00Z");

  /** Small errors: what a time server mends, a wrong time zone, a wrong day. */
  private static final ImmutableList<Duration> ERRORS =
      ImmutableList.of(Duration.ofSeconds(5), Duration.ofHours(1), Duration.ofDays(1));

  private final Cluster cluster;

  /** The time that the clock would have shown at the start of the run. */
  private Instant start = RIGHT_START;

  SimulatedClock(Cluster cluster) {
    this.cluster = cluster;
  }

  /** In milliseconds since 1970. */
  long millis() {
    return start.plus(cluster.network().time().now()).toEpochMilli();
  }

  void setRight() {
    start = RIGHT_START;
  }

  /** Sets the clock to another time, which may be the right one. */
  void jump(Draws draws) {
    Duration error = ERRORS.get(draws.below(ERRORS.size()));
    Instant before = start;
    start =
        switch (draws.below(6)) {
          case 0 -> RIGHT_START;
          case 1 -> RIGHT_START.plus(error);
          case 2 -> RIGHT_START.minus(error);
          case 3 -> EARLIEST;
          default ->
              EARLIEST.plus(draws.between(Duration.ZERO, Duration.between(EARLIEST, LATEST)));
        };
    if (start.equals(before)) {
      start = start.plus(error);
    }
  }

  @Override
  public String toString() {
    return Instant.ofEpochMilli(millis()).toString();
  }
}

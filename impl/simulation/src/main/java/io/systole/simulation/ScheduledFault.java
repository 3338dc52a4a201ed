package io.systole.simulation;

import com.google.common.collect.ImmutableList;
import java.time.Duration;

/**
 * A fault of a schedule. How and for how long it strikes is drawn when it comes, from draws of its
 * own, so that it is the same whether those before it come or not.
 *
 * @param number from 1, in the order of time
 * @param at since the beginning of the storm
 * @param victim the node, as an index modulo their number
 */
public record ScheduledFault(int number, Duration at, FaultKind kind, int victim) {

  /** So many of a thousand faults have a second one on the same node, within a moment. */
  private static final int PAIRS_PER_MILLE = 300;

  private static final Duration MOMENT = Duration.ofMillis(500);

  private static final Duration LEAST_WAIT = Duration.ofMillis(50);

  /** All that strikes in a storm. */
  static ImmutableList<ScheduledFault> drawn(Draws draws, FaultOptions options, Duration storm) {
    ImmutableList.Builder<ScheduledFault> strikes = ImmutableList.builder();
    if (options.kinds().isEmpty()) {
      return strikes.build();
    }
    Duration most = options.between().multipliedBy(2);
    int number = 0;
    for (Duration at = draws.between(LEAST_WAIT, most);
        at.compareTo(storm) < 0;
        at = at.plus(draws.between(LEAST_WAIT, most))) {
      int victim = draws.below(Integer.MAX_VALUE);
      strikes.add(new ScheduledFault(++number, at, kind(draws, options), victim));
      if (draws.chance(PAIRS_PER_MILLE)) {
        at = at.plus(draws.between(Duration.ZERO, MOMENT));
        strikes.add(new ScheduledFault(++number, at, kind(draws, options), victim));
      }
    }
    return strikes.build();
  }

  private static FaultKind kind(Draws draws, FaultOptions options) {
    return options.kinds().get(draws.below(options.kinds().size()));
  }
}

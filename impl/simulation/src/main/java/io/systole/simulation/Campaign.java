package io.systole.simulation;

import com.google.common.collect.ImmutableList;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.LongStream;

/** Runs schedules on all processors until a number of faults has struck: {@code ci/simulate}. */
public final class Campaign {

  private static final int SCHEDULES_PER_REPORT = 65;

  /**
   * Longer than in the tests: faults pile up, and the start of the cluster costs less per fault.
   */
  private static final Duration STORM = Duration.ofMinutes(4);

  /** One long run can find several defects, but a defect that every schedule meets ends it. */
  private static final int MOST_BROKEN = 10;

  /** Their number shares no factor with 10, so each theme meets each size and both parities. */
  private static final ImmutableList<Theme> THEMES =
      ImmutableList.of(
          Theme.STORM,
          Theme.SICK_NODE,
          Theme.WATCHDOGS,
          Theme.STORM,
          Theme.REMOTE_NODES,
          Theme.SICK_NODE,
          Theme.STORM,
          Theme.WATCHDOGS,
          Theme.RICH_STORM,
          Theme.STORM,
          Theme.SICK_NODE,
          Theme.ROUTINE,
          Theme.STORM);

  private Campaign() {}

  /** Arguments: how many faults, and the first seed. Ends with 1 if a promise was broken. */
  public static void main(String[] arguments) {
    long wanted = Long.parseLong(arguments[0]);
    long seed = Long.parseLong(arguments[1]);
    long begun = System.nanoTime();
    LongAdder faults = new LongAdder();
    LongAdder lasting = new LongAdder();
    LongAdder beside = new LongAdder();
    LongAdder steps = new LongAdder();
    LongAdder broken = new LongAdder();
    for (long done = 0; faults.sum() < wanted && broken.sum() < MOST_BROKEN; ) {
      LongStream.range(seed + done, seed + done + SCHEDULES_PER_REPORT)
          .parallel()
          .mapToObj(Campaign::run)
          .forEach(result ->
              result.ifPresentOrElse(
                  kept -> {
                    faults.add(kept.activity().faults());
                    steps.add(kept.events());
                    if (options(kept.seed()).hasLastingFault()) {
                      lasting.increment();
                      beside.add(kept.activity().faults());
                    }
                  },
                  broken::increment));
      done += SCHEDULES_PER_REPORT;
      double seconds = (System.nanoTime() - begun) / 1e9;
      System.out.printf(
          Locale.ROOT,
          "%d schedules, %d faults, %d of them beside %d that stay, %d steps in %.0f s:"
              + " %.0f faults per second%n",
          done,
          faults.sum(),
          beside.sum(),
          lasting.sum(),
          steps.sum(),
          seconds,
          faults.sum() / seconds);
    }
    System.exit(broken.sum() == 0 ? 0 : 1);
  }

  /** What the first of so many schedules breaks that breaks anything. */
  public static Optional<String> firstBroken(int schedules) {
    for (int seed = 0; seed < schedules; seed++) {
      try {
        var _ = new Simulation(SimulationOptions.of(seed)).run();
      } catch (BrokenPromise e) {
        return Optional.of("seed " + seed + " breaks " + e.promise());
      }
    }
    return Optional.empty();
  }

  private static Optional<SimulationResult> run(long seed) {
    try {
      return Optional.of(new Simulation(options(seed)).run());
    } catch (BrokenPromise e) {
      String.valueOf(e.getMessage()).lines().limit(2).forEach(System.out::println);
      return Optional.empty();
    }
  }

  /**
   * Of ten schedules one has two nodes, and one five. The themes take turns. Watchdogs can't fence
   * one of two nodes, so these get a rich storm instead.
   */
  private static SimulationOptions options(long seed) {
    int nodes = seed % 10 == 2 || seed % 10 == 5 ? (int) (seed % 10) : 3;
    Theme theme = THEMES.get(Math.floorMod(seed, THEMES.size()));
    return SimulationOptions.of(seed, nodes)
        .withStorm(STORM)
        .with(theme == Theme.WATCHDOGS && nodes == 2 ? Theme.RICH_STORM : theme);
  }
}

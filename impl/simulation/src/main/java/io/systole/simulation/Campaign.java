package io.systole.simulation;

import com.google.common.collect.ImmutableList;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.LongStream;

/** Runs schedules on all processors until a number of faults has struck: {@code ci/simulate}. */
public final class Campaign {

  private static final int SCHEDULES_PER_REPORT = 200;

  /** One long run can find several defects, but a defect that every schedule meets ends it. */
  private static final int MOST_BROKEN = 10;

  private static final ImmutableList<Theme> THEMES =
      ImmutableList.of(
          Theme.STORM,
          Theme.SICK_NODE,
          Theme.RICH_STORM,
          Theme.STORM,
          Theme.SICK_NODE,
          Theme.ROUTINE,
          Theme.SICK_NODE);

  private Campaign() {}

  /** Arguments: how many faults, and the first seed. Ends with 1 if a promise was broken. */
  public static void main(String[] arguments) {
    long wanted = Long.parseLong(arguments[0]);
    long seed = Long.parseLong(arguments[1]);
    long begun = System.nanoTime();
    LongAdder faults = new LongAdder();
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
                  },
                  broken::increment));
      done += SCHEDULES_PER_REPORT;
      double seconds = (System.nanoTime() - begun) / 1e9;
      System.out.printf(
          Locale.ROOT,
          "%d schedules, %d faults, %d steps in %.0f s: %.0f faults per second%n",
          done,
          faults.sum(),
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

  /** Of ten schedules one has two nodes, and one five. The themes take turns. */
  private static Optional<SimulationResult> run(long seed) {
    int nodes = seed % 10 == 2 || seed % 10 == 5 ? (int) (seed % 10) : 3;
    try {
      return Optional.of(
          new Simulation(SimulationOptions.of(seed, nodes).with(theme(seed, nodes))).run());
    } catch (BrokenPromise e) {
      String.valueOf(e.getMessage()).lines().limit(2).forEach(System.out::println);
      return Optional.empty();
    }
  }

  /** Beside a sick node, the other one of two can't recover from faults of its own. */
  private static Theme theme(long seed, int nodes) {
    Theme theme = THEMES.get(Math.floorMod(seed, THEMES.size()));
    return theme == Theme.SICK_NODE && nodes == 2 ? Theme.RICH_STORM : theme;
  }
}

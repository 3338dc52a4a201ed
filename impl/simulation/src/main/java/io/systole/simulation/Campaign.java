package io.systole.simulation;

import com.google.common.collect.ImmutableList;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.IntStream;

/** Runs schedules on all processors until a number of faults has struck: {@code ci/simulate}. */
public final class Campaign {

  private static final int SCHEDULES_PER_REPORT = 65;

  /**
   * Longer than in the tests: faults pile up, and the start of the cluster costs less per fault.
   */
  private static final Duration STORM = Duration.ofMinutes(4);

  /** One long run can find several defects, but a defect that every schedule meets ends it. */
  private static final int MAX_BROKEN = 10;

  /** Their number shares no factor with 10, so each theme meets each size and both parities. */
  static final ImmutableList<Theme> THEMES =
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
          Theme.EVIDENCE);

  private final long wanted;
  private final long firstSeed;
  private final long begunNanos = System.nanoTime();
  private long begun;
  private long ended;
  private long broken;
  private long faults;
  private long lasting;
  private long besideLasting;
  private long steps;

  private Campaign(long wanted, long firstSeed) {
    this.wanted = wanted;
    this.firstSeed = firstSeed;
  }

  /** Arguments: how many faults, and the first seed. Ends with 1 if a promise was broken. */
  public static void main(String[] arguments) {
    Campaign campaign = new Campaign(Long.parseLong(arguments[0]), Long.parseLong(arguments[1]));
    IntStream.range(0, Runtime.getRuntime().availableProcessors())
        .parallel()
        .forEach(_ -> campaign.work());
    System.exit(campaign.finish());
  }

  private void work() {
    for (OptionalLong seed = nextSeed(); seed.isPresent(); seed = nextSeed()) {
      count(run(seed.getAsLong()));
    }
  }

  private synchronized OptionalLong nextSeed() {
    return faults < wanted && broken < MAX_BROKEN
        ? OptionalLong.of(firstSeed + begun++)
        : OptionalLong.empty();
  }

  private synchronized void count(Optional<SimulationResult> kept) {
    if (kept.isPresent()) {
      SimulationResult result = kept.get();
      faults += result.activity().faults();
      steps += result.events();
      if (options(result.seed()).hasLastingFault()) {
        lasting++;
        besideLasting += result.activity().faults();
      }
    } else {
      broken++;
    }
    if (++ended % SCHEDULES_PER_REPORT == 0) {
      report();
    }
  }

  /** The status of the program. */
  private synchronized int finish() {
    report();
    System.out.println(broken + " of " + ended + " schedules broke a promise");
    return broken == 0 ? 0 : 1;
  }

  private synchronized void report() {
    double seconds = (System.nanoTime() - begunNanos) / 1e9;
    System.out.printf(
        Locale.ROOT,
        "%d schedules, %d faults, %d of them beside %d that stay, %d steps in %.0f s:"
            + " %.0f faults per second%n",
        ended,
        faults,
        besideLasting,
        lasting,
        steps,
        seconds,
        faults / seconds);
  }

  private static Optional<SimulationResult> run(long seed) {
    try {
      return Optional.of(new Simulation(options(seed)).run());
    } catch (BrokenPromise e) {
      System.out.println(
          String.join("\n", String.valueOf(e.getMessage()).lines().limit(2).toList()));
      return Optional.empty();
    }
  }

  /**
   * Of ten schedules one has two nodes, and one five. The themes take turns. Watchdogs can't fence
   * one of two nodes, so these get a rich storm instead.
   */
  static SimulationOptions options(long seed) {
    int nodes = seed % 10 == 2 || seed % 10 == 5 ? (int) (seed % 10) : 3;
    Theme theme = THEMES.get(Math.floorMod(seed, THEMES.size()));
    return SimulationOptions.of(seed, nodes)
        .withStorm(STORM)
        .with(theme == Theme.WATCHDOGS && nodes == 2 ? Theme.RICH_STORM : theme);
  }
}

package io.systole.simulation;

import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableSet;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The sweep and slow storms. Without {@code -Dsystole.all=true} a sample of the sweep runs. */
@Tag("slow")
class SweepTest {

  private static final boolean ALL = Boolean.getBoolean("systole.all");
  private static final long SEED = Long.getLong("systole.seed", 0);
  private static final int PLAYS_PER_SCENARIO = 4;

  @Test
  void noPlayHasAFinding() {
    List<Play> plays = Sweep.sample(ALL ? Integer.MAX_VALUE : PLAYS_PER_SCENARIO, SEED);
    if (!ALL) {
      System.out.println(
          "SAMPLED: " + plays.size() + " plays of the sweep (systole.seed=" + SEED + ")");
    }
    expectNoFindings(plays.stream().map(play -> () -> play.run(ImmutableSet.of())));
  }

  @Test
  void noSlowStormHasAFinding() {
    expectNoFindings(
        LongStream.range(0, ALL ? 2L * Sweep.SCENARIOS : 3)
            .mapToObj(seed -> () -> new SlowStorm(seed).run(ImmutableSet.of())));
  }

  private static void expectNoFindings(Stream<Supplier<Verdict>> runs) {
    Tally tally = new Tally();
    List<Supplier<Verdict>> failed =
        runs.parallel()
            .filter(run -> {
              Verdict verdict = run.get();
              tally.add(verdict);
              return !verdict.findings().isEmpty();
            })
            .toList();
    assertTrue(failed.isEmpty(), () -> failed.getFirst().get().report() + "\n\n" + tally.report());
  }
}

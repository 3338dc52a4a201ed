package io.systole.simulation;

import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableSet;
import io.systole.testing.seeds.Seeds;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The sweep and slow storms. {@code ci/test all} runs each play of the sweep. */
@Tag("slow")
class SweepTest {

  private static final int PLAYS_PER_SCENARIO = 4;

  @Test
  void noPlayHasAFinding() {
    List<Play> plays =
        Sweep.sample(Seeds.count(PLAYS_PER_SCENARIO, Integer.MAX_VALUE), Seeds.FIRST);
    expectNoFindings(plays.stream().map(play -> () -> play.run(ImmutableSet.of())));
  }

  @Test
  void noSlowStormHasAFinding() {
    expectNoFindings(
        Seeds.range(3, 2 * Sweep.SCENARIOS)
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

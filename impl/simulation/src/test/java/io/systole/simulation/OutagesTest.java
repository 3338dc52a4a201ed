package io.systole.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.testing.seeds.Seeds;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A sample of {@code ci/simulate survivors}, with each kind of quorum. */
@Tag("slow")
class OutagesTest {

  /** In this schedule nodes boot and join before their fencing acts. */
  private static final long EARLY_RETURN = 19;

  static LongStream seeds() {
    int kinds = Site.Quorum.values().length;
    return LongStream.concat(Seeds.range(kinds, 20 * kinds), LongStream.of(EARLY_RETURN))
        .distinct();
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void survivorsCarryOnAndNothingIsLost(long seed) {
    Verdict verdict = new Outages(seed).run();

    assertEquals(List.of(), verdict.findings(), verdict::command);
    assertTrue(verdict.extent().faults() > 0, verdict::command);
  }
}

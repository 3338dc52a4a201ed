package io.systole.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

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
    long count = Site.Quorum.values().length * (Boolean.getBoolean("systole.all") ? 20L : 1L);
    return LongStream.concat(LongStream.range(0, count), LongStream.of(EARLY_RETURN)).distinct();
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void survivorsCarryOnAndNothingIsLost(long seed) {
    Verdict verdict = new Outages(seed).run();

    assertEquals(List.of(), verdict.findings(), verdict::command);
    assertTrue(verdict.faults() > 0, verdict::command);
  }
}

package io.systole.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableSet;
import io.systole.testing.seeds.Seeds;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Whatever a plan asks for, nothing runs twice. {@code ci/simulate hostile} is the long form. */
class HostilePlannerTest {

  @Test
  void noDamagedPlanBreaksAPromise() {
    Tally tally = new Tally();
    for (long seed : Seeds.range(2, 60).toArray()) {
      Verdict verdict = new HostileStorm(seed).run(ImmutableSet.of());
      assertEquals(List.of(), verdict.findings(), verdict::report);
      tally.add(verdict);
    }

    assertTrue(tally.count(HostileStorm.ADDED_CALLS) > 0, tally::report);
    // A short run may have no fencing or demotion to drop.
    long kinds = Stream.of(Damage.values()).filter(kind -> tally.count(kind.name()) > 0).count();
    assertTrue(kinds >= Seeds.count(6, Damage.values().length), tally::report);
  }
}

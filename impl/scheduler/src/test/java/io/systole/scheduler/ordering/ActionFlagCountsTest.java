package io.systole.scheduler.ordering;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

/** A tally gives the same answer for many actions as asking each one. */
class ActionFlagCountsTest {

  @Test
  void aCopyGoesOnFromTheSameCountsAndLeavesTheOriginalAlone() {
    ActionFlagCounts original = new ActionFlagCounts();
    original.add(Flags.RUNNABLE);

    ActionFlagCounts copy = original.copy();
    copy.add(Flags.OPTIONAL);

    assertEquals(2, copy.size());
    assertTrue(copy.anyNeeded());
    assertFalse(original.anyImpossible());
  }
}

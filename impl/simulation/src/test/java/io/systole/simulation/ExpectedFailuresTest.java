package io.systole.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.google.common.collect.ImmutableSet;
import com.google.common.collect.ImmutableSortedSet;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The list of expected failures is exact, and cannot excuse a double run. */
class ExpectedFailuresTest {

  private final ExpectedFailures list =
      new ExpectedFailures(ImmutableSortedSet.of("START_ORDER a", "START_ORDER b"));

  @Test
  void aNewFailureAndAMendedOneAreDifferences() {
    assertEquals(
        List.of("fails: START_ORDER c", "no longer fails: START_ORDER b"),
        list.differences(ImmutableSet.of("START_ORDER a", "START_ORDER c")));
  }

  @Test
  void otherRunsMayFailOnlyTheListedChecks() {
    assertEquals(
        List.of("CAPACITY a"), list.ofOtherChecks(ImmutableSet.of("START_ORDER c", "CAPACITY a")));
  }

  @ParameterizedTest
  @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "CONVERGES")
  void noPromiseOfSafetyCanBeListed(Promise promise) {
    assertThrows(
        IllegalArgumentException.class,
        () -> new ExpectedFailures(ImmutableSortedSet.of(promise + " a")));
  }
}

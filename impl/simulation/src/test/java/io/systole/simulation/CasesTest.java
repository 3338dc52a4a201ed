package io.systole.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.testing.seeds.Cases;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** A finding is shrunk, and its command repeats the shrunk case. */
class CasesTest {

  private final List<Integer> last = new ArrayList<>();

  private void hasNoTwoLargeNumbers(Random random) {
    last.clear();
    for (int i = 0; i < 40; i++) {
      last.add(random.nextInt(100));
    }
    assertTrue(last.stream().filter(number -> number > 80).count() < 2);
  }

  private static String command(Cases.Law law) {
    AssertionError found =
        assertThrows(AssertionError.class, () -> Cases.check(LongStream.range(5, 9), law));
    return String.valueOf(found.getMessage()).lines().findFirst().orElseThrow();
  }

  @Test
  void aCaseHasTheDrawsOfItsSeed() {
    List<Long> drawn = new ArrayList<>();
    Cases.check(LongStream.of(3, 4), random -> drawn.add(random.nextLong()));

    assertEquals(List.of(new Random(3).nextLong(), new Random(4).nextLong()), drawn);
  }

  @Test
  void aFindingKeepsOnlyTheDrawsThatItNeeds() {
    String command = command(this::hasNoTwoLargeNumbers);
    String start =
        "again: ci/test-one CasesTest#aFindingKeepsOnlyTheDrawsThatItNeeds -Dsystole.case=";
    assertTrue(command.startsWith(start + "5:"), command);

    assertThrows(
        AssertionError.class,
        () -> Cases.repeat(command.substring(start.length()), this::hasNoTwoLargeNumbers));
    assertEquals(2, last.stream().filter(number -> number != 0).count(), last::toString);
  }

  @Test
  void shrinkingKeepsTheKindOfFailure() {
    String command = command(random -> assertEquals(0, 100_000 / random.nextInt(1000)));

    assertTrue(command.endsWith("=5:0"), command);
  }

  @Test
  void aGeneratorThatRejectsEachZeroEnds() {
    String command =
        command(random -> assertEquals(0, random.ints().filter(n -> n != 0).findFirst().orElse(0)));

    assertTrue(command.endsWith("=5:0"), command);
  }
}

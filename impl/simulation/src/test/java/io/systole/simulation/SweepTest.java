package io.systole.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableSet;
import io.systole.testing.seeds.Seeds;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Plays in which each possible pair occurs, slow storms, and the plays that have found faults. */
@Tag("slow")
class SweepTest {

  private static final int STORMS = 2;

  private final Tally tally = new Tally();

  @Test
  void eachPairOccursAndOnlyExpectedChecksFail() throws IOException {
    new Covering(Seeds.FIRST).play(tally, this::play);
    assertEquals(List.of(), tally.missingPairs());
    storms(Seeds.FIRST, STORMS);

    if (Seeds.FIRST != 0) {
      expectOnlyListedChecksToFail();
      return;
    }
    if (Boolean.getBoolean("simulation.rewrite")) {
      ExpectedFailures.rewrite(tally.failures());
    }
    assertEquals(List.of(), ExpectedFailures.read().differences(tally.failures()), tally::report);
  }

  @Test
  void noFaultThatWasFoundReturns() throws IOException {
    List<String> names =
        Files.readAllLines(Path.of("src/test/resources/found-faults.txt")).stream()
            .filter(line -> !line.isBlank() && !line.startsWith("#"))
            .toList();
    play(names.parallelStream().map(Play::parse).toList());
    assertTrue(tally.isClean(), tally::report);
  }

  /** A primary in maintenance after a failed demotion, and a claim in a guest that was stopping. */
  @Test
  void noFaultOfAStormReturns() throws IOException {
    storms(110, 1);
    storms(176, 1);
    expectOnlyListedChecksToFail();
  }

  @Test
  void furtherRunsFailOnlyListedChecks() throws IOException {
    for (int i = 0; i < Seeds.count(2, 200); i++) {
      Sweep sweep = Sweep.of(Scenario.drawn(Seeds.FIRST + i));
      Draws draws = new Draws(Seeds.FIRST + i);
      play(Stream.generate(() -> sweep.drawn(draws)).limit(Seeds.count(2, 10)).toList());
    }
    storms(Seeds.FIRST + STORMS, Seeds.count(0, 24));
    expectOnlyListedChecksToFail();
  }

  private void play(List<Play> plays) {
    plays.parallelStream().forEach(play -> tally.add(play.run(ImmutableSet.of())));
  }

  private void storms(long first, int count) {
    LongStream.range(first, first + count)
        .parallel()
        .forEach(seed -> tally.add(new SlowStorm(seed).run(ImmutableSet.of())));
  }

  private void expectOnlyListedChecksToFail() throws IOException {
    assertEquals(List.of(), ExpectedFailures.read().ofOtherChecks(tally.failures()), tally::report);
  }
}

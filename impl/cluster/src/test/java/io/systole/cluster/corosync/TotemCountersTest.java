package io.systole.cluster.corosync;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableTable;
import io.systole.kernel.NodeName;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The peer {@code b} has two links, and {@code c} is lost. */
final class TotemCountersTest {
  private static final NodeName B = new NodeName("b");
  private static final NodeName C = new NodeName("c");

  /** The numbers: packets of b per link, of c; joins sent, received; disturbances; rings. */
  @ParameterizedTest
  @CsvSource({
    "2 0 0 2 4 0 0, none, all have joined",
    "2 2 0 2 4 0 0, none, both links are active",
    "3 0 0 3 5 0 0, none, one of three packets waits",
    "1 1 0 2 3 0 0, JOIN_MISSING, two copies of one packet",
    "0 0 0 9 9 0 0, JOIN_MISSING, only own joins",
    "2 0 0 2 2 0 0, JOIN_MISSING, the packets still wait",
    "2 0 0 0 2 0 0, JOIN_MISSING, no gather runs",
    "2 0 0 2 4 1 0, JOIN_MISSING, the gather began again",
    "2 0 1 2 5 0 0, TARGET_ANSWERS, c is alive",
    "2 0 0 2 4 0 1, RING_CHANGED, a new ring"
  })
  void aGatherEndsOnlyWithProof(String numbers, String obstacle, String meaning) {
    assertEquals(
        obstacle,
        counters(numbers)
            .obstacleSince(counters("0 0 0 0 0 0 0"), Set.of(C))
            .map(Enum::name)
            .orElse("none"),
        meaning);
  }

  private static TotemCounters counters(String numbers) {
    long[] n =
        Splitter.on(' ')
            .splitToStream(numbers)
            .mapToLong(word -> 100 + Long.parseLong(word))
            .toArray();
    return new TotemCounters(
        ImmutableTable.<NodeName, Integer, Long>builder()
            .put(B, 0, n[0])
            .put(B, 1, n[1])
            .put(C, 0, n[2])
            .buildOrThrow(),
        n[3],
        n[4],
        n[5],
        n[6]);
  }
}

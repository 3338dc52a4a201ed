package io.systole.protocol.watchdog;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.ImmutableSortedSet;
import io.systole.kernel.NodeName;
import io.systole.kernel.View;
import io.systole.kernel.ViewId;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Watchdogs may fence only where no two parts of a cluster can have quorum at once. */
class QuorumConfigurationTest {

  private static final Duration TIMEOUT = Duration.ofSeconds(15);

  @ParameterizedTest
  @CsvSource({
    // Votes, expected votes, option, seconds of a quorum device with one vote.
    "1 1 1, , , , none",
    "2 1, , , , none",
    "1 1, , , , too-few-votes",
    "3, , , , too-few-votes",
    "1 1, , AUTO_TIE_BREAKER, , none",
    "1 1 1, , TWO_NODE, , two-node",
    "1 1 1, , LAST_MAN_STANDING, , last-man-standing",
    "1 1 1, , ALLOW_DOWNSCALE, , allow-downscale",
    "1 1 1 1, 4, , , none",
    "1 1 1 1, 3, , , expected-votes",
    "1 1, , , 14, none",
    "1 1, , , 15, qdevice-timeout"
  })
  void aConfigurationIsRefusedByName(
      String votes,
      @Nullable Integer expected,
      QuorumConfiguration.@Nullable Option option,
      @Nullable Integer device,
      String id) {
    assertEquals(id, id(voting(votes, expected, option, device).refusal(TIMEOUT)));
  }

  @ParameterizedTest
  @CsvSource({
    "1 1 1 1, , , 3, none",
    "1 1 1 1, , , 2, expected-votes",
    "1 1 1 1, AUTO_TIE_BREAKER, , 2, none",
    "3 1 1, , , 1, none",
    "1 1, , 10, 1, none"
  })
  void aViewIsComparedOnlyIfNodesAndVotesAreTheSame(
      String votes,
      QuorumConfiguration.@Nullable Option option,
      @Nullable Integer device,
      int quorum,
      String id) {
    NodeName node = new NodeName("n1");
    ImmutableSortedSet<NodeName> alone = ImmutableSortedSet.of(node);
    View view = new View(new ViewId(1, node), alone, alone, quorum, true);

    assertEquals(id, id(voting(votes, null, option, device).refusal(view)));
  }

  @ParameterizedTest
  @CsvSource({"8, 0, 10, 51", "40, 3, 30, 74"})
  void aSlowEngineLengthensLeaseAndResetTime(int stall, int lag, int lease, int resetTime) {
    NodeLossDelays times = new NodeLossDelays(Duration.ofSeconds(stall), Duration.ofSeconds(lag));

    assertEquals(Duration.ofSeconds(lease), times.lease(Duration.ofSeconds(20)));
    assertEquals(Duration.ofSeconds(resetTime), times.resetTime(Duration.ofSeconds(20)));
  }

  @ParameterizedTest
  @EnumSource
  void aRefusalNamesItselfAndARemedy(WatchdogRefusal refusal) {
    assertFalse(refusal.remedy().isEmpty());
    assertTrue(
        refusal.message().startsWith("watchdog fencing is refused (" + refusal.id() + "): "));
    assertTrue(refusal.message().endsWith("; " + refusal.remedy()));
  }

  private static QuorumConfiguration voting(
      String votes,
      @Nullable Integer expected,
      QuorumConfiguration.@Nullable Option option,
      @Nullable Integer device) {
    return new QuorumConfiguration(
        Splitter.on(' ')
            .splitToStream(votes)
            .map(Integer::valueOf)
            .collect(ImmutableList.toImmutableList()),
        Optional.ofNullable(expected),
        option == null ? ImmutableSet.of() : ImmutableSet.of(option),
        Optional.ofNullable(device)
            .map(delay -> new QuorumConfiguration.QuorumDevice(1, Duration.ofSeconds(delay))));
  }

  private static String id(Optional<WatchdogRefusal> refusal) {
    return refusal.map(WatchdogRefusal::id).orElse("none");
  }
}

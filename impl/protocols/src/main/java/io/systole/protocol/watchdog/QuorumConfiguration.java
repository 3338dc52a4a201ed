package io.systole.protocol.watchdog;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import io.systole.kernel.View;
import java.time.Duration;
import java.util.Optional;

/**
 * How the engine counts votes. A watchdog can fence only if at most one partition can have quorum.
 * The CIB is not used here: remote and former nodes have entries there, but no votes.
 *
 * <p>Source: votequorum(5), corosync-qdevice(8).
 */
public record QuorumConfiguration(
    ImmutableList<Integer> nodeVotes,
    Optional<Integer> expectedVotes,
    ImmutableSet<Option> options,
    Optional<QuorumDevice> device) {

  private static final int FEWEST_VOTES = 3;

  /** The options of votequorum that change which partition has quorum. */
  public enum Option {
    TWO_NODE,
    AUTO_TIE_BREAKER,
    LAST_MAN_STANDING,
    ALLOW_DOWNSCALE
  }

  /**
   * An arbiter outside the cluster.
   *
   * @param delay how long a node may wait for the arbiter's vote after a change of the membership
   */
  public record QuorumDevice(int votes, Duration delay) {}

  /** The configured number of expected votes, or else the sum of all votes. */
  public long expected() {
    return expectedVotes.map(Long::valueOf).orElseGet(this::total);
  }

  /** How many votes always give quorum. {@code two_node} counts only with up to two nodes. */
  public long quorum() {
    return options.contains(Option.TWO_NODE) && nodeVotes.size() <= 2 ? 1 : expected() / 2 + 1;
  }

  /** Returns any reason to refuse watchdog fencing, given this node's watchdog timeout. */
  public Optional<WatchdogRefusal> refusal(Duration timeout) {
    if (options.contains(Option.TWO_NODE)) {
      return Optional.of(WatchdogRefusal.TWO_NODE);
    }
    if (options.contains(Option.LAST_MAN_STANDING)) {
      return Optional.of(WatchdogRefusal.LAST_MAN_STANDING);
    }
    if (options.contains(Option.ALLOW_DOWNSCALE)) {
      return Optional.of(WatchdogRefusal.ALLOW_DOWNSCALE);
    }
    if (nodeVotes.size() < 2
        || (total() < FEWEST_VOTES && !options.contains(Option.AUTO_TIE_BREAKER))) {
      return Optional.of(WatchdogRefusal.TOO_FEW_VOTES);
    }
    if (expectedVotes.filter(expected -> !isMajority(expected / 2 + 1)).isPresent()) {
      return Optional.of(WatchdogRefusal.EXPECTED_VOTES);
    }
    return device
        .filter(arbiter -> arbiter.delay().compareTo(timeout) >= 0)
        .map(_ -> WatchdogRefusal.QDEVICE_TIMEOUT);
  }

  /**
   * Refuses watchdog fencing if the running engine grants quorum to less than a majority. The
   * engine can differ from its configuration file, for example after {@code corosync-quorumtool -e}
   * or an edit that is not loaded yet. The check counts nodes. So it applies only with one vote per
   * node, and without a quorum device or votequorum options.
   */
  public Optional<WatchdogRefusal> refusal(View view) {
    boolean plain =
        device.isEmpty() && options.isEmpty() && nodeVotes.stream().allMatch(votes -> votes == 1);
    return plain && !isMajority(view.quorum())
        ? Optional.of(WatchdogRefusal.EXPECTED_VOTES)
        : Optional.empty();
  }

  private boolean isMajority(int votes) {
    return 2L * votes > total();
  }

  private long total() {
    return nodeVotes.stream().mapToLong(Integer::longValue).sum()
        + device.map(QuorumDevice::votes).orElse(0);
  }
}

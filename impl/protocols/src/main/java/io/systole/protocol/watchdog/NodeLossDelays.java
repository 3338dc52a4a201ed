package io.systole.protocol.watchdog;

import com.google.common.collect.Comparators;
import java.time.Duration;

/**
 * The engine's delays after the loss of a node, from which the watchdog's times are computed.
 *
 * @param stall how long the remaining nodes deliver no message when a node is lost
 * @param lag how long a lost node may still believe that it has quorum and deliver its own
 *     messages, after the other nodes have formed a view without it
 */
public record NodeLossDelays(Duration stall, Duration lag) {

  /** The longest time from the decision to feed the watchdog until the write to its device. */
  public static final Duration FEED_DELAY = Duration.ofSeconds(1);

  /**
   * Returns how long one lease lets the supervisor feed the watchdog. When a node is lost, the
   * engine stalls, and healthy nodes can't renew their leases. Their watchdogs must not reset them.
   * So the lease is chosen such that {@code lease + timeout >= stall + timeout / 2}.
   */
  public Duration lease(Duration timeout) {
    Duration half = timeout.dividedBy(2);
    return Comparators.max(half, stall.minus(half));
  }

  /**
   * Returns the longest time from a node's last sign of life until its watchdog resets it. The
   * supervisor might die just before the watchdog expires. Linux then closes the device, which
   * feeds it once more. So the timeout counts twice. Spec: {@code WatchdogNode!ResetTime}.
   */
  public Duration resetTime(Duration timeout) {
    return lag.plus(lease(timeout)).plus(FEED_DELAY).plus(timeout.multipliedBy(2));
  }

  /**
   * Shortens the lease, so that this node is reset before its peers stop waiting for the reset. A
   * peer may compute too short a wait, since Corosync's delays grow with the number of nodes. That
   * happens if the peer's configuration lists fewer nodes than this node's.
   */
  public Duration leaseWithin(Duration wait, Duration timeout) {
    Duration excess = Comparators.max(Duration.ZERO, resetTime(timeout).minus(wait));
    return Comparators.max(timeout.dividedBy(2), lease(timeout).minus(excess));
  }
}

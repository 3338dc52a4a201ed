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
   * Returns how long a node may feed its watchdog after its own {@code Alive} message came back.
   * When a node is lost, the other nodes receive no messages for the time {@code stall}. The lease
   * is long enough that their watchdogs outlast this pause by at least half a {@code timeout}.
   */
  public Duration lease(Duration timeout) {
    Duration half = timeout.dividedBy(2);
    return Comparators.max(half, stall.minus(half));
  }

  /**
   * Returns the longest time until a silent node's watchdog resets the node. The time begins when
   * the peers see the node's last {@code Alive} message. The timeout counts twice, because Linux
   * feeds the watchdog once more when the supervisor dies. Spec: {@code WatchdogNode!ResetTime}.
   */
  public Duration resetTime(Duration timeout) {
    return lag.plus(lease(timeout)).plus(FEED_DELAY).plus(timeout.multipliedBy(2));
  }

  /**
   * Shortens the lease so that the watchdog resets this node within the peers' {@code wait}. Peers
   * that assume a smaller cluster might wait less than {@code resetTime}.
   */
  public Duration leaseWithin(Duration wait, Duration timeout) {
    Duration excess = Comparators.max(Duration.ZERO, resetTime(timeout).minus(wait));
    return Comparators.max(timeout.dividedBy(2), lease(timeout).minus(excess));
  }
}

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
   * How long a node may feed its watchdog after the engine has delivered the node's own {@code
   * Alive} message. This time plus {@code timeout} exceeds {@code stall} by at least half a
   * timeout, so the loss of one node does not make the other nodes' watchdogs reset them.
   */
  public Duration lease(Duration timeout) {
    Duration half = timeout.dividedBy(2);
    return Comparators.max(half, stall.minus(half));
  }

  /**
   * The longest time from a node's last {@code Alive} message that its peers saw until the node is
   * reset. The timeout counts twice, because Linux feeds the watchdog once more when the supervisor
   * dies. Spec: {@code WatchdogNode!ResetTime}.
   */
  public Duration resetTime(Duration timeout) {
    return lag.plus(lease(timeout)).plus(FEED_DELAY).plus(timeout.multipliedBy(2));
  }

  /**
   * How long a node may feed its watchdog, shortened so that the node is reset within {@code wait}.
   * The peers may wait less than {@code resetTime} if they assume a smaller cluster.
   */
  public Duration leaseWithin(Duration wait, Duration timeout) {
    Duration excess = Comparators.max(Duration.ZERO, resetTime(timeout).minus(wait));
    return Comparators.max(timeout.dividedBy(2), lease(timeout).minus(excess));
  }
}

package io.systole.protocol.watchdog;

import com.google.common.collect.Comparators;
import java.time.Duration;

/**
 * The delays of an engine, and the watchdog times that follow from them.
 *
 * @param stall how long the remaining nodes deliver no message when a node is lost
 * @param lag how long a lost node may still deliver its own messages with quorum, after the other
 *     nodes have formed a view without it
 */
public record EngineTimes(Duration stall, Duration lag) {

  /** The longest time from the decision to feed the watchdog until the write to its device. */
  public static final Duration FEED_DELAY = Duration.ofSeconds(1);

  /**
   * How long the watchdog may be fed after one sign of life. This lease plus the timeout exceeds
   * {@code stall} by half a timeout, so the loss of one node resets no other node.
   */
  public Duration lease(Duration timeout) {
    Duration half = timeout.dividedBy(2);
    return Comparators.max(half, stall.minus(half));
  }

  /**
   * The longest time from a node's last sign of life in a view with its peers until its reset. The
   * timeout counts twice, because Linux feeds the device when a supervisor dies. Spec: {@code
   * WatchdogNode!ResetTime}.
   */
  public Duration resetTime(Duration timeout) {
    return lag.plus(lease(timeout)).plus(FEED_DELAY).plus(timeout.multipliedBy(2));
  }

  /** The lease, shortened if peers {@code wait} too briefly as they assume a smaller cluster. */
  public Duration leaseWithin(Duration wait, Duration timeout) {
    Duration excess = Comparators.max(Duration.ZERO, resetTime(timeout).minus(wait));
    return Comparators.max(timeout.dividedBy(2), lease(timeout).minus(excess));
  }
}

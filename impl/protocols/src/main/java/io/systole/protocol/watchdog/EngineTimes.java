package io.systole.protocol.watchdog;

import com.google.common.collect.Comparators;
import java.time.Duration;

/**
 * The delays of an engine, and the times of a watchdog that follow from them.
 *
 * @param stall how long the remaining nodes deliver no message when a node is lost
 * @param lag how long a lost node may still deliver its own messages with quorum, after the others
 *     have formed a view without it
 */
public record EngineTimes(Duration stall, Duration lag) {

  /** The longest time from the decision to feed until the write. */
  public static final Duration FEED_DELAY = Duration.ofSeconds(1);

  /**
   * How long one sign of life allows feeding. Lease and timeout together exceed a stall by half a
   * timeout, so the loss of one node resets no other.
   */
  public Duration lease(Duration timeout) {
    Duration half = timeout.dividedBy(2);
    return Comparators.max(half, stall.minus(half));
  }

  /**
   * The longest time until a node is reset that gets no more sign of life from a view with its
   * peers. The timeout counts twice: Linux feeds the device when a supervisor dies. Spec: {@code
   * WatchdogNode!ResetTime}.
   */
  public Duration resetTime(Duration timeout) {
    return lag.plus(lease(timeout)).plus(FEED_DELAY).plus(timeout.multipliedBy(2));
  }

  /** The lease of a node whose peers may still wait by the times of a smaller cluster. */
  public Duration leaseWithin(Duration wait, Duration timeout) {
    Duration excess = Comparators.max(Duration.ZERO, resetTime(timeout).minus(wait));
    return Comparators.max(timeout.dividedBy(2), lease(timeout).minus(excess));
  }
}

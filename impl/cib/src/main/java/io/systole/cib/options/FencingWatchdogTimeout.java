package io.systole.cib.options;

import com.google.common.collect.Comparators;
import java.time.Duration;
import java.util.Optional;

/**
 * The option {@code fencing-watchdog-timeout}: how long to wait for a watchdog to reset its node.
 *
 * @param automatic whether the value is negative, so that each node's watchdog timeout decides
 * @param configured the time for all nodes; zero if it is automatic or not set
 */
public record FencingWatchdogTimeout(boolean automatic, Duration configured) {

  public static FencingWatchdogTimeout of(OptionValues options) {
    return options.text(ClusterOption.FENCING_WATCHDOG_TIMEOUT).startsWith("-")
        ? new FencingWatchdogTimeout(true, Duration.ZERO)
        : new FencingWatchdogTimeout(
            false, options.duration(ClusterOption.FENCING_WATCHDOG_TIMEOUT));
  }

  /** Whether the cluster relies on watchdogs. */
  public boolean isSet() {
    return automatic || configured.isPositive();
  }

  /**
   * How long to wait until a watchdog with this timeout has certainly reset its node. Empty if the
   * configured wait is less than twice the timeout, or the timeout is not positive.
   */
  public Optional<Duration> forTimeout(Duration timeout) {
    Duration least = timeout.multipliedBy(2);
    return timeout.isPositive() && (automatic || configured.compareTo(least) >= 0)
        ? Optional.of(Comparators.max(least, configured))
        : Optional.empty();
  }
}

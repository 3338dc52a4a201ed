package io.systole.node.config;

import io.systole.node.config.NodeConfiguration.Supervision;
import io.systole.node.config.NodeConfiguration.Watchdog;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;

/** Reads the element {@code <supervision>} of {@code systole.xml}. */
final class SupervisorSettingsReader {

  /** The watchdog is fed at least this often per timeout, so one late feed resets nothing. */
  private static final int FEEDS_PER_TIMEOUT = 5;

  /** The default ping interval if the node has a watchdog or a shortened ping timeout. */
  private static final Duration URGENT_PINGS = Duration.ofSeconds(1);

  private SupervisorSettingsReader() {}

  static Supervision read(ConfigurationElement root) throws ConfigurationException {
    Optional<ConfigurationElement> element = root.child("supervision");
    if (element.isEmpty()) {
      return Supervision.DEFAULT;
    }
    ConfigurationElement given = element.get();
    Supervision otherwise = Supervision.DEFAULT;
    given.allowAttributes(
        "ping-interval",
        "ping-timeout",
        "start-timeout",
        "stop-timeout",
        "restarts-per-minute",
        "shutdown-escalation",
        "watchdog",
        "watchdog-timeout",
        "restart-trigger");
    given.allowChildren();
    boolean urgent =
        given.has("watchdog")
            || given
                    .duration("ping-timeout", otherwise.pingTimeout())
                    .compareTo(otherwise.pingTimeout())
                < 0;
    Duration pingInterval =
        given.duration("ping-interval", urgent ? URGENT_PINGS : otherwise.pingInterval());
    Optional<Watchdog> watchdog = watchdog(given, pingInterval);
    return new Supervision(
        pingInterval,
        pingTimeout(given, watchdog),
        given.duration("start-timeout", otherwise.startTimeout()),
        given.duration("stop-timeout", otherwise.stopTimeout()),
        given.number("restarts-per-minute", otherwise.restartsPerMinute()),
        given.duration("shutdown-escalation", otherwise.shutdownEscalation()),
        watchdog,
        file(given, "restart-trigger"));
  }

  private static Optional<Path> file(ConfigurationElement given, String attribute)
      throws ConfigurationException {
    return given.has(attribute) ? Optional.of(given.neededPath(attribute)) : Optional.empty();
  }

  /**
   * Reads the ping timeout. It may be at most half of the watchdog's timeout, so that a hanging
   * role is restarted before the watchdog resets the whole node.
   */
  private static Duration pingTimeout(ConfigurationElement given, Optional<Watchdog> watchdog)
      throws ConfigurationException {
    Duration usual = Supervision.DEFAULT.pingTimeout();
    if (watchdog.isEmpty()) {
      return given.duration("ping-timeout", usual);
    }
    Duration most = watchdog.get().timeout().dividedBy(2);
    Duration set = given.duration("ping-timeout", most.compareTo(usual) < 0 ? most : usual);
    if (set.compareTo(most) > 0) {
      throw given.error(
          "ping-timeout is "
              + set.toMillis()
              + " ms; with a watchdog it may be half of watchdog-timeout, "
              + most.toMillis()
              + " ms, at most, so that a role that hangs is restarted and not the node");
    }
    return set;
  }

  private static Optional<Watchdog> watchdog(ConfigurationElement given, Duration pingInterval)
      throws ConfigurationException {
    Optional<Path> device = file(given, "watchdog");
    if (device.isEmpty()) {
      if (given.has("watchdog-timeout")) {
        throw given.error("watchdog-timeout needs a watchdog, such as watchdog=\"/dev/watchdog\"");
      }
      return Optional.empty();
    }
    Duration timeout = given.duration("watchdog-timeout", Watchdog.DEFAULT_TIMEOUT);
    Duration least = pingInterval.multipliedBy(FEEDS_PER_TIMEOUT);
    if (timeout.compareTo(least) < 0 || timeout.toMillisPart() != 0) {
      throw given.error(
          "watchdog-timeout is "
              + timeout.toMillis()
              + " ms; allowed are whole seconds, at least "
              + FEEDS_PER_TIMEOUT
              + " times ping-interval, "
              + least.toMillis()
              + " ms, since the watchdog is fed once in each interval");
    }
    return Optional.of(new Watchdog(device.get(), timeout));
  }
}

package io.systole.protocol.watchdog;

import com.google.common.collect.Comparators;
import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.Maps;
import io.systole.cib.options.ClusterOption;
import io.systole.cib.options.FencingWatchdogTimeout;
import io.systole.cib.options.OptionValues;
import io.systole.kernel.NodeName;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The cluster options that decide which nodes may be fenced by their watchdogs.
 *
 * <p>Source: <i>Pacemaker Explained</i>, cluster options, {@code fencing-watchdog-timeout}. Spec:
 * {@code WatchdogPolicy}.
 */
public record WatchdogPolicy(FencingWatchdogTimeout option, boolean ignoresQuorum) {

  public static WatchdogPolicy of(OptionValues options) {
    return new WatchdogPolicy(
        FencingWatchdogTimeout.of(options),
        options.choice(ClusterOption.NO_QUORUM_POLICY).equals("ignore"));
  }

  /**
   * Decides for each node how long to wait for its watchdog, or why it can't be fenced that way.
   * Returns no nodes without quorum, since the other partition may then be fencing this node.
   *
   * @param resetTimes the longest time until each node's reset; older releases do not report it
   */
  public WatchdogTargets targets(
      boolean quorate, Map<NodeName, Duration> timeouts, Map<NodeName, Duration> resetTimes) {
    if (!quorate || !option.isSet()) {
      return WatchdogTargets.NONE;
    }
    TreeMap<NodeName, Duration> waits = new TreeMap<>();
    TreeMap<NodeName, WatchdogRefusal> refusals = new TreeMap<>();
    Maps.filterValues(timeouts, Duration::isPositive)
        .forEach((node, timeout) -> {
          Optional<Duration> wait = option.forTimeout(timeout);
          Duration resetTime = resetTimes.getOrDefault(node, Duration.ZERO);
          if (ignoresQuorum) {
            refusals.put(node, WatchdogRefusal.QUORUM_IGNORED);
          } else if (wait.isEmpty()) {
            refusals.put(node, WatchdogRefusal.WATCHDOG_TIMEOUT);
          } else if (!resetTime.isPositive()) {
            refusals.put(node, WatchdogRefusal.OLD_TARGET);
          } else {
            waits.put(node, Comparators.max(wait.get(), resetTime));
          }
        });
    return new WatchdogTargets(
        ImmutableSortedMap.copyOf(waits), ImmutableSortedMap.copyOf(refusals));
  }

  /** Why a node whose watchdog has this timeout may not join, in words for the administrator. */
  public Optional<String> conflict(Duration own) {
    if (!option.isSet()) {
      return Optional.empty();
    }
    if (own.isZero()) {
      return Optional.of(
          "the cluster option fencing-watchdog-timeout is set, but this node has no watchdog; add"
              + " watchdog=\"/dev/watchdog\" to <supervision> in systole.xml, or set the option to"
              + " 0");
    }
    Duration least = own.multipliedBy(2);
    return option.forTimeout(own).isPresent()
        ? Optional.empty()
        : Optional.of(
            "the cluster option fencing-watchdog-timeout is "
                + option.configured().toSeconds()
                + "s, but this node's watchdog takes "
                + own.toSeconds()
                + "s; set the option to "
                + least.toSeconds()
                + "s or more, or watchdog-timeout in systole.xml to half of the option or less");
  }
}

package io.systole.protocol.fencing;

import com.google.common.base.Ascii;
import com.google.common.base.CharMatcher;
import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.ImmutableSortedSet;
import io.systole.cib.options.FencingOption;
import io.systole.cib.options.OptionValues;
import io.systole.cib.values.Values;
import io.systole.kernel.NodeName;
import java.time.Duration;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Interprets a fence device's {@code pcmk_} parameters. An invalid time or number is replaced by
 * the option's default, so that the device can still fence. An invalid host list or host map is an
 * error, since the device could fence the wrong node.
 *
 * <p>Source: Pacemaker Explained, chapter "Fencing".
 *
 * @param all all parameters by name, including the agent's own
 */
record DeviceParameters(ImmutableSortedMap<String, String> all) {

  private static final Splitter HOSTS =
      Splitter.on(CharMatcher.anyOf(",; \t\n")).omitEmptyStrings().trimResults();

  /** The upper limit of a device's timeouts and delays. */
  private static final Duration LONGEST = Duration.ofDays(1);

  /**
   * Translates the legacy parameter {@code action}. Its value becomes the default of {@code
   * pcmk_reboot_action} and, unless it is "off", of {@code pcmk_off_action}. "reboot" is ignored.
   */
  static DeviceParameters of(SortedMap<String, String> configured) {
    SortedMap<String, String> all = new TreeMap<>(configured);
    String action = configured.getOrDefault("action", "");
    if (!action.isEmpty() && !action.equals(FencingAction.REBOOT.word())) {
      all.putIfAbsent(FencingOption.REBOOT_ACTION.word(), action);
      if (!action.equals(FencingAction.OFF.word())) {
        all.putIfAbsent(FencingOption.OFF_ACTION.word(), action);
      }
    }
    return new DeviceParameters(ImmutableSortedMap.copyOfSorted(all));
  }

  /** Whether the device is configured to switch a node off instead of rebooting it. */
  boolean leavesOff() {
    String reboot = values().text(FencingOption.REBOOT_ACTION);
    // The agents of cluster-glue call this action "poweroff".
    return Ascii.equalsIgnoreCase(reboot, "off") || Ascii.equalsIgnoreCase(reboot, "poweroff");
  }

  DeviceHosts hosts(String more, boolean canList, boolean canStatus) {
    ImmutableSortedMap<NodeName, String> ports = mappings(FencingOption.HOST_MAP, ":=");
    ImmutableSortedSet<NodeName> listed =
        ImmutableSortedSet.<NodeName>naturalOrder()
            .addAll(nodes(more))
            .addAll(nodes(values().text(FencingOption.HOST_LIST)))
            .addAll(ports.keySet())
            .build();
    return new DeviceHosts(check(!listed.isEmpty(), canList, canStatus), listed, ports);
  }

  ActionTerms terms(FencingAction action) {
    FencingOption option = ofAction(action, "timeout");
    Duration timeout = time(option);
    long attempts = values().number(ofAction(action, "retries"));
    return new ActionTerms(
        timeout.isPositive() ? timeout : standardTimeout(action),
        Math.clamp(attempts, 1, ActionTerms.MAX_ATTEMPTS),
        timeout.isPositive() && values().usable(option).isPresent());
  }

  private static Duration standardTimeout(FencingAction action) {
    return OptionValues.NONE.duration(ofAction(action, "timeout"));
  }

  private static FencingOption ofAction(FencingAction action, String what) {
    return option(action.word(), what);
  }

  private static FencingOption option(String action, String what) {
    return FencingOption.of("pcmk_" + action + "_" + what).orElseThrow();
  }

  /**
   * Whether the agent supports an action. An action that the administrator has remapped ({@code
   * pcmk_off_action}) need not be in the agent's metadata.
   *
   * @param action an action such as {@code off} or {@code list}
   * @param known whether the metadata lists the action
   */
  boolean can(String action, boolean known) {
    return known || values().usable(option(action, "action")).isPresent();
  }

  /** Reads the delays. {@code pcmk_delay_base} is like {@code 5s} or {@code n1:0s;n2:5s}. */
  DelayRange delay() {
    String base = values().text(FencingOption.DELAY_BASE);
    Duration max = time(FencingOption.DELAY_MAX);
    Optional<Duration> one = Values.strictDuration(base);
    ImmutableSortedMap.Builder<NodeName, Duration> byNode = ImmutableSortedMap.naturalOrder();
    if (one.isEmpty() && base.indexOf(':') >= 0) {
      mappings(FencingOption.DELAY_BASE, ":")
          .forEach((node, value) ->
              Values.strictDuration(value).ifPresent(time -> byNode.put(node, within(time, max))));
    }
    return new DelayRange(within(one.orElse(Duration.ZERO), max), max, byNode.buildOrThrow());
  }

  private static Duration within(Duration delay, Duration max) {
    Duration most = max.isZero() ? LONGEST : max;
    return delay.compareTo(most) > 0 ? most : delay;
  }

  /**
   * How many agents may run at once; a result of 0 means no limit. In the configuration, -1 means
   * no limit and 0 means the default.
   */
  int actionLimit() {
    int limit = values().integer(FencingOption.ACTION_LIMIT);
    return limit == 0 ? OptionValues.NONE.integer(FencingOption.ACTION_LIMIT) : Math.max(limit, 0);
  }

  private DeviceTargetDiscovery check(boolean listed, boolean canList, boolean canStatus) {
    return switch (values().choice(FencingOption.HOST_CHECK)) {
      case "static-list" -> DeviceTargetDiscovery.STATIC_LIST;
      case "dynamic-list" -> DeviceTargetDiscovery.DYNAMIC_LIST;
      case "status" -> DeviceTargetDiscovery.STATUS;
      case "none" -> DeviceTargetDiscovery.NONE;
      default -> listed ? DeviceTargetDiscovery.STATIC_LIST : byAbility(canList, canStatus);
    };
  }

  private static DeviceTargetDiscovery byAbility(boolean canList, boolean canStatus) {
    if (canList) {
      return DeviceTargetDiscovery.DYNAMIC_LIST;
    }
    return canStatus ? DeviceTargetDiscovery.STATUS : DeviceTargetDiscovery.NONE;
  }

  private ImmutableSortedMap<NodeName, String> mappings(FencingOption option, String assigns) {
    try {
      return PerNodeValueParser.read(values().text(option), assigns);
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException(option.word() + " has " + e.getMessage(), e);
    }
  }

  private static ImmutableSortedSet<NodeName> nodes(String text) {
    ImmutableSortedSet.Builder<NodeName> nodes = ImmutableSortedSet.naturalOrder();
    HOSTS.split(text).forEach(name -> nodes.add(new NodeName(name)));
    return nodes.build();
  }

  private Duration time(FencingOption option) {
    Duration time = values().duration(option);
    return time.compareTo(LONGEST) > 0 ? LONGEST : time;
  }

  private OptionValues values() {
    return OptionValues.of(all);
  }
}

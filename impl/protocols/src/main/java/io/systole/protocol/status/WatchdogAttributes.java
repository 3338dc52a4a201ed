package io.systole.protocol.status;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.Maps;
import io.systole.cib.CibSection;
import io.systole.cib.edit.CibEdit;
import io.systole.cib.options.ClusterOption;
import io.systole.cib.options.FencingWatchdogTimeout;
import io.systole.cib.options.NvPair;
import io.systole.cib.values.Values;
import io.systole.kernel.NodeName;
import io.systole.protocol.watchdog.WatchdogPolicy;
import io.systole.protocol.watchdog.WatchdogTargets;
import io.systole.xml.Element;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Reads and writes the node attributes that describe each node's watchdog. A node reports its
 * watchdog in transient attributes. The DC copies these into the configuration, because they are
 * needed to fence a lost node, and a lost node's transient attributes are gone.
 */
final class WatchdogAttributes {

  /** The node attribute that has the timeout of the node's watchdog, {@code 0} for none. */
  static final String ATTRIBUTE = "watchdog-timeout";

  /** The node attribute that holds the worst-case time until a reset. Older releases lack it. */
  static final String RESET_TIME = "watchdog-reset-time";

  private static final String NONE = "0";

  private WatchdogAttributes() {}

  static boolean includes(String name) {
    return name.equals(ATTRIBUTE) || name.equals(RESET_TIME);
  }

  /** Updates this node's watchdog attributes, once their current values are known. */
  static List<StatusEffect> announce(
      StatusState status, NodeName self, Duration timeout, Duration resetTime) {
    Map<String, String> wanted = new LinkedHashMap<>();
    Map<String, String> known = status.attributesOf(self);
    if (timeout.isPositive()) {
      wanted.put(RESET_TIME, Math.ceilDiv(resetTime.toMillis(), 1000) + "s");
      wanted.put(ATTRIBUTE, timeout.toSeconds() + "s");
    } else if (known.containsKey(ATTRIBUTE) || recorded(status, ATTRIBUTE).containsKey(self)) {
      wanted.put(ATTRIBUTE, NONE);
    }
    return wanted.entrySet().stream()
        .filter(one ->
            status.attributes().isPresent() && !one.getValue().equals(known.get(one.getKey())))
        .<StatusEffect>map(one ->
            new StatusEffect.UpdateAttribute(self, one.getKey(), Optional.of(one.getValue())))
        .toList();
  }

  /**
   * Returns the edits that copy the members' watchdog attributes into the configuration. The edits
   * also correct the option {@code have-watchdog}.
   */
  static ImmutableList<CibEdit> missing(StatusState status, NodeIds ids, Set<NodeName> members) {
    ImmutableSortedMap<NodeName, String> timeouts = recorded(status, ATTRIBUTE);
    ImmutableSortedMap<NodeName, String> resetTimes = recorded(status, RESET_TIME);
    ImmutableList.Builder<CibEdit> edits = ImmutableList.builder();
    members.forEach(node -> {
      Map<String, String> attributes = status.attributesOf(node);
      String timeout = attributes.get(ATTRIBUTE);
      if (timeout == null) {
        return;
      }
      if (!timeout.equals(timeouts.get(node))) {
        edits.add(record(ids.of(status.cib(), node), node, ATTRIBUTE, timeout));
      }
      String resetTime = attributes.getOrDefault(RESET_TIME, NONE);
      if (!resetTime.equals(resetTimes.getOrDefault(node, NONE))) {
        edits.add(record(ids.of(status.cib(), node), node, RESET_TIME, resetTime));
      }
    });
    // Set have-watchdog even if the watchdogs may not be used for fencing. Otherwise the scheduler
    // might see no fence device at all, and would then treat every resource as unmanaged.
    boolean any =
        timeouts.values().stream()
            .anyMatch(value ->
                FencingWatchdogTimeout.of(status.options())
                    .forTimeout(duration(value))
                    .isPresent());
    if (any != status.options().flag(ClusterOption.HAVE_WATCHDOG)) {
      edits.add(new CibEdit.Modify("crm_config", JoinResultWriter.haveWatchdog(any), true));
    }
    return edits.build();
  }

  private static CibEdit record(String id, NodeName node, String name, String value) {
    Element pair = NvPair.of("nodes-" + id + "-" + name, name, value);
    return new CibEdit.Modify(
        "nodes",
        Element.of("node", "id", id, "uname", node.value())
            .plus(Element.of("instance_attributes", "id", "nodes-" + id).plus(pair)),
        true);
  }

  private static ImmutableSortedMap<NodeName, String> recorded(StatusState status, String name) {
    TreeMap<NodeName, String> recorded = new TreeMap<>();
    for (Element node : status.cib().section(CibSection.NODES).children("node")) {
      node.children("instance_attributes").stream()
          .flatMap(set -> NvPair.named(set, name).stream())
          .findFirst()
          .ifPresent(pair -> recorded.put(new NodeName(node.attribute("uname", "")), pair.value()));
    }
    return ImmutableSortedMap.copyOf(recorded);
  }

  static WatchdogTargets targets(StatusState status, boolean quorate) {
    return WatchdogPolicy.of(status.options())
        .targets(
            quorate,
            Maps.transformValues(recorded(status, ATTRIBUTE), WatchdogAttributes::duration),
            Maps.transformValues(recorded(status, RESET_TIME), WatchdogAttributes::duration));
  }

  private static Duration duration(String value) {
    return Values.strictDuration(value).orElse(Duration.ZERO);
  }
}

package io.systole.protocol.status;

import com.google.common.collect.Comparators;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSortedMap;
import io.systole.cib.CibSection;
import io.systole.cib.edit.CibEdit;
import io.systole.cib.options.ClusterOption;
import io.systole.cib.options.WatchdogWait;
import io.systole.cib.values.Values;
import io.systole.kernel.NodeName;
import io.systole.protocol.nodes.FencingPolicy;
import io.systole.protocol.nodes.Office;
import io.systole.protocol.watchdog.WatchdogRefusal;
import io.systole.protocol.watchdog.WatchdogTargets;
import io.systole.xml.Element;
import java.time.Duration;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The controller's part in fencing by the target's own watchdog: it knows the watchdog of each
 * node, and passes the fencer the time to wait for it. The fencer checks the engine's votes.
 *
 * <p>Each node with a watchdog reports it by node attributes. The DC copies them into the
 * configuration: the attributes of a lost node are forgotten, but they are needed just then.
 *
 * <p>Source: <i>Pacemaker Explained</i>, cluster options, {@code fencing-watchdog-timeout}.
 */
final class WatchdogFencing {

  /** The node attribute that has the timeout of the node's watchdog, {@code 0} for none. */
  static final String ATTRIBUTE = "watchdog-timeout";

  /** The node attribute that has the longest time until the reset. Older versions lack it. */
  static final String RESET_TIME = "watchdog-reset-time";

  private static final String NONE = "0";

  private WatchdogFencing() {}

  /** Corrects this node's attributes, once the attribute manager has sent them. */
  static void announce(StatusStep step) {
    StatusState status = step.state();
    if (status.attributes().isEmpty()) {
      return;
    }
    Duration timeout = step.scope().settings().watchdogTimeout();
    if (timeout.isPositive()) {
      announce(
          step,
          RESET_TIME,
          Math.ceilDiv(step.scope().settings().watchdogResetTime().toMillis(), 1000) + "s");
      announce(step, ATTRIBUTE, timeout.toSeconds() + "s");
    } else if (status.attributesOf(step.self()).containsKey(ATTRIBUTE)
        || recorded(status, ATTRIBUTE).containsKey(step.self())) {
      announce(step, ATTRIBUTE, NONE);
    }
  }

  private static void announce(StatusStep step, String name, String value) {
    if (!value.equals(step.state().attributesOf(step.self()).get(name))) {
      step.setAttribute(step.self(), name, Optional.of(value));
    }
  }

  /** The members' watchdogs that the configuration does not know yet, and whether there are any. */
  static ImmutableList<CibEdit> missing(
      StatusStep step, ImmutableSortedMap<NodeName, ImmutableSortedMap<String, String>> told) {
    StatusState status = step.state();
    ImmutableSortedMap<NodeName, String> timeouts = recorded(status, ATTRIBUTE);
    ImmutableSortedMap<NodeName, String> resetTimes = recorded(status, RESET_TIME);
    ImmutableList.Builder<CibEdit> edits = ImmutableList.builder();
    told.forEach((node, attributes) -> {
      String timeout = attributes.get(ATTRIBUTE);
      if (timeout == null) {
        return;
      }
      if (!timeout.equals(timeouts.get(node))) {
        edits.add(record(step.idOf(node), node, ATTRIBUTE, timeout));
      }
      String resetTime = attributes.getOrDefault(RESET_TIME, NONE);
      if (!resetTime.equals(resetTimes.getOrDefault(node, NONE))) {
        edits.add(record(step.idOf(node), node, RESET_TIME, resetTime));
      }
    });
    // A refusal does not clear the option: the scheduler would stop managing all resources.
    boolean any =
        timeouts.values().stream()
            .anyMatch(value -> option(status).forTimeout(duration(value)).isPresent());
    if (any != status.options().flag(ClusterOption.HAVE_WATCHDOG)) {
      edits.add(haveWatchdog(any));
    }
    return edits.build();
  }

  private static CibEdit record(String id, NodeName node, String name, String value) {
    Element pair =
        Element.of("nvpair", "id", "nodes-" + id + "-" + name, "name", name, "value", value);
    return new CibEdit.Modify(
        "nodes",
        Element.of("node", "id", id, "uname", node.value())
            .plus(Element.of("instance_attributes", "id", "nodes-" + id).plus(pair)),
        true);
  }

  private static CibEdit haveWatchdog(boolean any) {
    return new CibEdit.Modify("crm_config", RoundRecord.haveWatchdog(any), true);
  }

  /** The node attribute as the configuration has it. */
  private static ImmutableSortedMap<NodeName, String> recorded(StatusState status, String name) {
    TreeMap<NodeName, String> recorded = new TreeMap<>();
    for (Element node : status.cib().section(CibSection.NODES).children("node")) {
      node.children("instance_attributes").stream()
          .flatMap(set -> set.children("nvpair").stream())
          .filter(pair -> pair.attribute("name", "").equals(name))
          .findFirst()
          .ifPresent(pair ->
              recorded.put(new NodeName(node.attribute("uname", "")), pair.attribute("value", "")));
    }
    return ImmutableSortedMap.copyOf(recorded);
  }

  /** The wait or the refusal for each node that has a watchdog, if the cluster relies on them. */
  static WatchdogTargets targets(StatusState status) {
    if (!option(status).isSet()) {
      return WatchdogTargets.NONE;
    }
    boolean ignored = FencingPolicy.of(status.options()).ignoresQuorum();
    ImmutableSortedMap<NodeName, String> resetTimes = recorded(status, RESET_TIME);
    TreeMap<NodeName, Duration> waits = new TreeMap<>();
    TreeMap<NodeName, WatchdogRefusal> refusals = new TreeMap<>();
    recorded(status, ATTRIBUTE)
        .forEach((node, timeout) -> {
          if (!duration(timeout).isPositive()) {
            return;
          }
          Optional<Duration> wait = option(status).forTimeout(duration(timeout));
          Duration resetTime = duration(resetTimes.getOrDefault(node, NONE));
          if (ignored) {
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

  private static Duration duration(String value) {
    return Values.strictDuration(value).orElse(Duration.ZERO);
  }

  private static WatchdogWait option(StatusState status) {
    return WatchdogWait.of(status.options());
  }

  /** The device that waits, for this node's fencer, if a node has a watchdog. */
  static Optional<Element> device(StatusState status) {
    return targets(status).device();
  }

  /** Why this node may not join as it is configured, in words for the administrator. */
  static Optional<String> conflict(StatusView view) {
    StatusState status = view.state();
    Duration own = view.scope().settings().watchdogTimeout();
    if (!option(status).isSet()) {
      return Optional.empty();
    }
    if (own.isZero()) {
      return Optional.of(
          "the cluster option fencing-watchdog-timeout is set, but this node has no watchdog; add"
              + " watchdog=\"/dev/watchdog\" to <supervision> in systole.xml, or set the option to"
              + " 0");
    }
    Duration least = own.multipliedBy(2);
    return option(status).forTimeout(own).isPresent()
        ? Optional.empty()
        : Optional.of(
            "the cluster option fencing-watchdog-timeout is "
                + option(status).configured().toSeconds()
                + "s, but this node's watchdog takes "
                + own.toSeconds()
                + "s; set the option to "
                + least.toSeconds()
                + "s or more, or watchdog-timeout in systole.xml to half of the option or less");
  }

  /**
   * The DC records the members' watchdog reports in the CIB, once all earlier changes are visible.
   */
  static void record(StatusStep step, Office dc) {

    TreeMap<NodeName, ImmutableSortedMap<String, String>> members = new TreeMap<>();
    step.state()
        .attributes()
        .ifPresent(all ->
            all.forEach((node, values) -> {
              if (dc.members().contains(node)) {
                members.put(node, values);
              }
            }));
    step.configure(missing(step, ImmutableSortedMap.copyOf(members)));
  }
}

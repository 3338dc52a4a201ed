package io.systole.protocol.watchdog;

import com.google.common.base.Enums;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSortedMap;
import com.google.common.primitives.Longs;
import io.systole.kernel.NodeName;
import io.systole.protocol.fencing.FenceDevice;
import io.systole.protocol.fencing.FencingMessage;
import io.systole.xml.Element;
import java.time.Duration;
import java.util.Comparator;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * The nodes that have a watchdog. The controller sends them to the fencer as parameters of a fence
 * device named {@code watchdog}. Nodes whose watchdog may not be used are included, so that their
 * fencing fails with an explanation.
 *
 * @param waits the time to wait for each node that can be fenced by its watchdog
 */
public record WatchdogTargets(
    ImmutableSortedMap<NodeName, Duration> waits,
    ImmutableSortedMap<NodeName, WatchdogRefusal> refusals) {

  public static final String DEVICE = "watchdog";
  public static final String AGENT = "fence_watchdog";

  public static final WatchdogTargets NONE =
      new WatchdogTargets(ImmutableSortedMap.of(), ImmutableSortedMap.of());

  /** Identifies the watchdog device of a peer with an older release, which must not be used. */
  private static final int OLD_PRIORITY = -1_000_000;

  /** A very low priority for the watchdog device, as a real fence device is faster and surer. */
  private static final int LAST_RESORT = OLD_PRIORITY + 1;

  /**
   * The timeout of the fence device {@code watchdog} is this margin plus twice the time to wait for
   * a reset. That time counts twice because it starts over if the target rejoins.
   */
  private static final Duration MARGIN = Duration.ofSeconds(10);

  private static final String WAIT = "wait-";
  private static final String REFUSAL = "refusal-";

  /** The fence device {@code watchdog} as XML for the fencer; empty if no node has a watchdog. */
  public Optional<Element> device() {
    TreeSet<NodeName> nodes = new TreeSet<>(waits.keySet());
    nodes.addAll(refusals.keySet());
    if (nodes.isEmpty()) {
      return Optional.empty();
    }
    Duration longest = waits.values().stream().max(Comparator.naturalOrder()).orElse(MARGIN);
    String limit = longest.multipliedBy(2).plus(MARGIN).toSeconds() + "s";
    TreeMap<String, String> parameters = new TreeMap<>();
    parameters.put(
        "pcmk_host_list", nodes.stream().map(NodeName::value).collect(Collectors.joining(" ")));
    parameters.put("pcmk_action_limit", "-1");
    parameters.put("pcmk_off_timeout", limit);
    parameters.put("pcmk_reboot_timeout", limit);
    parameters.put("wait", Long.toString(longest.toSeconds()));
    waits.forEach((node, wait) -> parameters.put(WAIT + node, Long.toString(wait.toSeconds())));
    refusals.forEach((node, refusal) -> parameters.put(REFUSAL + node, refusal.name()));
    Element.Builder device =
        Element.builder("device")
            .attribute("id", DEVICE)
            .attribute("agent", AGENT)
            .attribute("targets", "")
            .attribute("priority", LAST_RESORT)
            .attribute("verified", "false");
    parameters.forEach(
        (name, value) -> device.child(Element.of("param", "name", name, "value", value)));
    return Optional.of(device.build());
  }

  /** Parses the device that {@code device()} builds. Any other fence device has no targets. */
  public static WatchdogTargets of(FenceDevice device) {
    if (device.priority() != LAST_RESORT) {
      return NONE;
    }
    TreeMap<NodeName, Duration> waits = new TreeMap<>();
    TreeMap<NodeName, WatchdogRefusal> refusals = new TreeMap<>();
    for (NodeName node : device.hosts().listed()) {
      Optional.ofNullable(device.parameters().get(WAIT + node))
          .map(Longs::tryParse)
          .ifPresent(seconds -> waits.put(node, Duration.ofSeconds(seconds)));
      Optional.ofNullable(device.parameters().get(REFUSAL + node))
          .flatMap(name -> Enums.getIfPresent(WatchdogRefusal.class, name).toJavaUtil())
          .ifPresent(refusal -> refusals.put(node, refusal));
    }
    return new WatchdogTargets(
        ImmutableSortedMap.copyOf(waits), ImmutableSortedMap.copyOf(refusals));
  }

  /** Returns why the node cannot be fenced by its watchdog, or empty if nothing prevents it. */
  public Optional<WatchdogRefusal> refusal(NodeName node) {
    return waits.containsKey(node)
        ? Optional.empty()
        : Optional.of(refusals.getOrDefault(node, WatchdogRefusal.NO_WATCHDOG));
  }

  /**
   * Removes an older release's {@code watchdog} from the fence devices that a peer offers. That
   * device would only sleep for the timeout and report success.
   */
  public static FencingMessage.QueryReply withoutOldOffer(FencingMessage.QueryReply reply) {
    return new FencingMessage.QueryReply(
        reply.operation(),
        reply.offers().stream()
            .filter(offer -> !(offer.device().equals(DEVICE) && offer.priority() == OLD_PRIORITY))
            .collect(ImmutableList.toImmutableList()));
  }
}

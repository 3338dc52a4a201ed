package io.systole.admin.nodes;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.ImmutableSortedSet;
import io.systole.admin.AdminException;
import io.systole.admin.access.ClusterClient;
import io.systole.admin.status.FenceDeviceTest;
import io.systole.kernel.NodeName;
import io.systole.protocol.fencing.FencingLevel;
import io.systole.protocol.fencing.FencingMessageCodec;
import io.systole.protocol.fencing.Offer;
import io.systole.xml.Element;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;

/**
 * Asks each node which devices it could use to fence a target, and has the node test that these
 * devices answer. The target keeps its power.
 */
public final class FenceDeviceTester {

  /** The exit code of {@code status} for an outlet without power. */
  private static final int WITHOUT_POWER = 2;

  private final ClusterClient cluster;
  private final String target;
  private final Duration timeout;
  private final Consumer<String> progress;
  private final TreeMap<NodeName, ImmutableList<Offer>> offers = new TreeMap<>();
  private final TreeSet<Use> broken = new TreeSet<>();
  private ImmutableList<FencingLevel> levels = ImmutableList.of(FencingLevel.ANY_DEVICE);

  public record Use(NodeName node, String device) implements Comparable<Use> {

    @Override
    public int compareTo(Use other) {
      int byNode = node.compareTo(other.node);
      return byNode != 0 ? byNode : device.compareTo(other.device);
    }
  }

  /**
   * @param timeout the timeout of each call of a fence agent
   * @param progress receives a line for each device as soon as the device has answered
   */
  public FenceDeviceTester(
      ClusterClient cluster, String target, Duration timeout, Consumer<String> progress) {
    this.cluster = cluster;
    this.target = target;
    this.timeout = timeout;
    this.progress = progress;
  }

  /** Returns the devices that each node could use, whether they answer or not. */
  public ImmutableSortedMap<NodeName, ImmutableList<Offer>> offers() {
    return ImmutableSortedMap.copyOf(offers);
  }

  /** Returns the devices that each node could use, without those that failed the test. */
  public ImmutableSortedMap<NodeName, ImmutableList<Offer>> working() {
    TreeMap<NodeName, ImmutableList<Offer>> working = new TreeMap<>();
    offers.forEach((node, all) ->
        working.put(
            node,
            all.stream()
                .filter(offer -> !broken.contains(new Use(node, offer.device())))
                .collect(ImmutableList.toImmutableList())));
    return ImmutableSortedMap.copyOf(working);
  }

  public ImmutableSortedSet<Use> broken() {
    return ImmutableSortedSet.copyOf(broken);
  }

  public ImmutableList<FencingLevel> levels() {
    return levels;
  }

  /** Tests the devices that {@code node} could use. {@code only} selects a single device. */
  public void run(String node, Optional<String> only) {
    Element known;
    try {
      known = cluster.fencer(question("fence-devices", node));
    } catch (AdminException e) {
      progress.accept(node + " cannot be asked: " + e.getMessage());
      return;
    }
    List<Offer> offered = new ArrayList<>();
    for (Element device : known.children("fence-device")) {
      if (only.filter(id -> !id.equals(device.id())).isEmpty()) {
        device.child("offer").map(FencingMessageCodec::offer).ifPresent(offered::add);
        test(device, node);
      }
    }
    if (offered.isEmpty()) {
      progress.accept(node + " has no device for " + target);
    }
    offers.put(new NodeName(node), ImmutableList.copyOf(offered));
    if (!known.children("fence-level").isEmpty()) {
      levels =
          known.children("fence-level").stream()
              .map(level -> FencingLevel.of(level.attribute("devices", "")))
              .collect(ImmutableList.toImmutableList());
    }
  }

  private void test(Element device, String node) {
    String who = device.id() + " from " + node + ": ";
    try {
      Element monitor = ask(device.id(), node, "monitor");
      Element status = ask(device.id(), node, "status");
      Optional<String> power = power(status);
      boolean answers = isOk(monitor) || power.isPresent();
      note(device.id(), answers, node);
      if (!answers) {
        broken.add(new Use(new NodeName(node), device.id()));
        progress.accept(who + "FAILED: " + reason(monitor));
      } else {
        progress.accept(
            who
                + "answers after "
                + seconds(isOk(monitor) ? monitor : status)
                + power
                    .map(state -> "; " + target + " is " + state)
                    .orElse("; it cannot tell whether " + target + " has power"));
      }
    } catch (AdminException e) {
      broken.add(new Use(new NodeName(node), device.id()));
      progress.accept(who + "FAILED: " + e.getMessage());
    }
  }

  private void note(String device, boolean answers, String node) throws AdminException {
    long now = System.currentTimeMillis() / 1000;
    FenceDeviceTest.note(cluster, device, answers, node, now);
  }

  private Element ask(String device, String node, String action) throws AdminException {
    return cluster.fencer(
        question("test-device", node).with("device", device).with("action", action));
  }

  private Element question(String name, String node) {
    return Element.of(
        name, "target", target, "node", node, "timeout-millis", Long.toString(timeout.toMillis()));
  }

  private static boolean isOk(Element tested) {
    return tested.attribute("status", "").equals("ok");
  }

  private static Optional<String> power(Element status) {
    if (isOk(status)) {
      return Optional.of("on");
    }
    boolean off =
        status.attribute("ended", "").equals("done")
            && status.attribute("exit-code", "").equals(Integer.toString(WITHOUT_POWER));
    return off ? Optional.of("off") : Optional.empty();
  }

  private static String reason(Element tested) {
    String reason = tested.attribute("reason", "");
    return reason.isEmpty()
        ? "exit code " + Objects.requireNonNull(tested.attribute("exit-code", "?"))
        : reason;
  }

  private static String seconds(Element tested) {
    long millis = Long.parseLong(tested.attribute("took-millis", "0"));
    return String.format(Locale.ROOT, "%.1f s", millis / 1000.0);
  }
}

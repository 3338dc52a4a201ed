package io.systole.admin.status;

import com.google.common.primitives.Longs;
import io.systole.admin.AdminException;
import io.systole.admin.access.ClusterClient;
import io.systole.cib.history.DurationSection;
import io.systole.scheduler.state.ClusterState;
import io.systole.scheduler.state.Node;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * The last successful and the last failed test of a fence device. The results are node attributes
 * of the node that had asked the device, so that every node shows them.
 *
 * @param device the id of its resource
 * @param success of the last test that the device has answered, or of its last fencing, on any node
 * @param failure of the last test or fencing that it did not answer, unless the same node had an
 *     answer later
 */
public record FenceDeviceTest(String device, Optional<When> success, Optional<When> failure) {
  private static final String SUCCESS = "fence-test-ok-";
  private static final String FAILURE = "fence-test-failed-";

  /** A node that has tested a device, and when, in seconds since 1970. */
  public record When(String node, long seconds) {}

  /** Notes what a node's test of a device has shown. */
  public static void note(
      ClusterClient cluster, String device, boolean answered, String node, long nowSeconds)
      throws AdminException {
    cluster.setAttribute(node, (answered ? SUCCESS : FAILURE) + device, Long.toString(nowSeconds));
    if (answered) {
      cluster.clearAttribute(node, FAILURE + device);
    }
  }

  /** Reads the tests of a device from the attributes, and its fencings from the sections. */
  static FenceDeviceTest read(
      String device, ClusterState cluster, Map<String, DurationSection> sections) {
    Map<String, Long> successes = attribute(cluster, SUCCESS + device);
    Map<String, Long> failures = attribute(cluster, FAILURE + device);
    for (DurationSection section : sections.values()) {
      String node = section.node();
      DurationSection.Use use = section.devices().get(device);
      if (use != null && use.worked()) {
        successes.merge(node, use.seconds(), Math::max);
        failures.computeIfPresent(node, (_, failed) -> failed > use.seconds() ? failed : null);
      } else if (use != null && successes.getOrDefault(node, 0L) < use.seconds()) {
        failures.merge(node, use.seconds(), Math::max);
      }
    }
    return new FenceDeviceTest(device, last(successes), last(failures));
  }

  /** By the name of the node. */
  private static Map<String, Long> attribute(ClusterState cluster, String name) {
    Map<String, Long> seconds = new LinkedHashMap<>();
    for (Node node : cluster.nodes()) {
      node.attribute(name).map(Longs::tryParse).ifPresent(one -> seconds.put(node.name(), one));
    }
    return seconds;
  }

  private static Optional<When> last(Map<String, Long> secondsOfNodes) {
    return secondsOfNodes.entrySet().stream()
        .max(Map.Entry.comparingByValue())
        .map(one -> new When(one.getKey(), one.getValue()));
  }
}

package io.systole.admin.status;

import com.google.common.primitives.Longs;
import io.systole.admin.AdminException;
import io.systole.admin.access.ClusterClient;
import io.systole.cib.history.OperationDurationSection;
import io.systole.scheduler.state.ClusterState;
import io.systole.scheduler.state.Node;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * The last successful and the last failed test of a fence device. The results are stored as
 * attributes of the testing node, so that every node can show them.
 *
 * @param device the id of the device's resource
 * @param success the device's last successful test or fencing, on any node
 * @param failure the last failed test or fencing, unless the same node succeeded later
 */
public record FenceDeviceTest(String device, Optional<When> success, Optional<When> failure) {
  private static final String SUCCESS = "fence-test-ok-";
  private static final String FAILURE = "fence-test-failed-";

  /** A node that has tested a device, and when, in seconds since 1970. */
  public record When(String node, long seconds) {}

  /** Stores the result of a node's test of a device as a node attribute. */
  public static void note(
      ClusterClient cluster, String device, boolean answered, String node, long nowSeconds)
      throws AdminException {
    cluster.setAttribute(node, (answered ? SUCCESS : FAILURE) + device, Long.toString(nowSeconds));
    if (answered) {
      cluster.clearAttribute(node, FAILURE + device);
    }
  }

  /** Reads a device's last success and last failure, from both tests and real fencings. */
  static FenceDeviceTest read(
      String device, ClusterState cluster, Map<String, OperationDurationSection> sections) {
    Map<String, Long> successes = attribute(cluster, SUCCESS + device);
    Map<String, Long> failures = attribute(cluster, FAILURE + device);
    for (OperationDurationSection section : sections.values()) {
      String node = section.node();
      OperationDurationSection.Use use = section.devices().get(device);
      if (use != null && use.worked()) {
        successes.merge(node, use.seconds(), Math::max);
        failures.computeIfPresent(node, (_, failed) -> failed > use.seconds() ? failed : null);
      } else if (use != null && successes.getOrDefault(node, 0L) < use.seconds()) {
        failures.merge(node, use.seconds(), Math::max);
      }
    }
    return new FenceDeviceTest(device, last(successes), last(failures));
  }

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

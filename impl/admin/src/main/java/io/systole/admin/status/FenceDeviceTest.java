package io.systole.admin.status;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.primitives.Longs;
import io.systole.admin.AdminException;
import io.systole.admin.access.ClusterClient;
import io.systole.cib.DeviceAttributes;
import java.util.Map;
import java.util.Optional;

/**
 * The last successful and the last failed test of a fence device. The results are node attributes
 * of the node that had asked the device, so that every node shows them.
 *
 * @param device the id of its resource
 * @param success of the last test that the device has answered, or of its last fencing, on any node
 * @param failure of the last test that it did not answer, unless the same node had an answer later
 */
public record FenceDeviceTest(String device, Optional<When> success, Optional<When> failure) {

  /** A node that has tested a device, and when, in seconds since 1970. */
  public record When(String node, long seconds) {}

  /** Notes what a node's test of a device has shown. */
  public static void note(
      ClusterClient cluster, String device, boolean answered, String node, long nowSeconds)
      throws AdminException {
    cluster.setAttribute(
        node,
        answered ? DeviceAttributes.success(device) : DeviceAttributes.failure(device),
        Long.toString(nowSeconds));
    if (answered) {
      cluster.clearAttribute(node, DeviceAttributes.failure(device));
    }
  }

  /** Reads what is known of these devices from the attributes of all nodes. */
  static ImmutableList<FenceDeviceTest> read(
      Iterable<String> devices, ImmutableMap<String, Map<String, String>> attributesOfNodes) {
    ImmutableList.Builder<FenceDeviceTest> tests = ImmutableList.builder();
    for (String device : devices) {
      tests.add(
          new FenceDeviceTest(
              device,
              last(attributesOfNodes, DeviceAttributes.success(device)),
              last(attributesOfNodes, DeviceAttributes.failure(device))));
    }
    return tests.build();
  }

  private static Optional<When> last(
      ImmutableMap<String, Map<String, String>> attributesOfNodes, String attribute) {
    Optional<When> last = Optional.empty();
    for (Map.Entry<String, Map<String, String>> node : attributesOfNodes.entrySet()) {
      Long seconds = Longs.tryParse(node.getValue().getOrDefault(attribute, ""));
      if (seconds != null && last.filter(other -> other.seconds() >= seconds).isEmpty()) {
        last = Optional.of(new When(node.getKey(), seconds));
      }
    }
    return last;
  }
}

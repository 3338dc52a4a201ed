package io.systole.admin.status;

import static com.google.common.collect.ImmutableList.toImmutableList;

import com.google.common.collect.ImmutableList;
import io.systole.scheduler.health.ClusterHealth;
import io.systole.scheduler.health.InstanceHealth;
import io.systole.scheduler.preferences.HealthRule;
import io.systole.scheduler.state.ClusterState;

/**
 * The wanted and actual instances of each primitive, and the obstacles to running services.
 *
 * @param lacksFenceDevice whether fencing is on without a device. The cluster then starts nothing
 */
public record HealthReport(
    ImmutableList<InstanceHealth> primitives,
    ImmutableList<UnhealthyNode> unhealthyNodes,
    boolean lacksFenceDevice) {

  public static final String NO_FENCE_DEVICE =
      "Fencing is on, but there is no fence device. The cluster starts and recovers nothing";

  /** A node that services avoid because of its health attributes, given as {@code NAME=VALUE}. */
  public record UnhealthyNode(String node, ImmutableList<String> attributes) {
    public String sentence() {
      return node + " is unhealthy: " + String.join(", ", attributes);
    }
  }

  public static HealthReport of(ClusterState cluster) {
    HealthRule rule = new HealthRule(cluster.options());
    return new HealthReport(
        new ClusterHealth(cluster).primitives(),
        cluster.nodes().stream()
            .filter(node -> node.online())
            .map(
                node -> new UnhealthyNode(node.name(), ImmutableList.copyOf(rule.complaints(node))))
            .filter(one -> !one.attributes.isEmpty())
            .collect(toImmutableList()),
        cluster.options().fencing() && !cluster.hasFenceDevice() && !cluster.topLevel().isEmpty());
  }
}

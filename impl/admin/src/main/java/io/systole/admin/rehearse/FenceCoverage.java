package io.systole.admin.rehearse;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import io.systole.admin.failover.FenceDeviceFinder;
import io.systole.scheduler.state.ClusterState;

/**
 * The means to fence one node, according to the configuration.
 *
 * @param possible whether the online nodes can fence the node
 * @param devices the ids of the devices that have the node as a target
 */
public record FenceCoverage(boolean possible, ImmutableList<String> devices) {
  public static FenceCoverage of(ClusterState cluster, String node) {
    FenceDeviceFinder equipment = new FenceDeviceFinder(cluster);
    return new FenceCoverage(
        equipment.canFence(cluster, node, ImmutableSet.of()), equipment.devices(node));
  }
}

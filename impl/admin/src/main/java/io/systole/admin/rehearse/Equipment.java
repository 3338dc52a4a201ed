package io.systole.admin.rehearse;

import static com.google.common.collect.ImmutableList.toImmutableList;

import com.google.common.collect.ImmutableList;
import io.systole.admin.status.WatchdogRefusals;
import io.systole.cib.Cib;
import io.systole.cib.options.ClusterOption;
import io.systole.kernel.NodeName;
import io.systole.protocol.fencing.AgentAbilities;
import io.systole.protocol.fencing.FenceDevice;
import io.systole.protocol.fencing.FencingConfiguration;
import io.systole.protocol.fencing.FencingConfigurationReader;
import io.systole.protocol.status.FenceDeviceConfig;
import io.systole.scheduler.state.ClusterState;
import io.systole.scheduler.state.Node;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Which node can fence which, as the fencers read the configuration. A device that has to be asked
 * for its targets counts for all.
 */
final class Equipment {
  private final Map<String, FencingConfiguration> byNode = new TreeMap<>();
  private final boolean watchdog;

  Equipment(ClusterState cluster) {
    Cib cib = Remedy.checked(cluster.cib());
    watchdog =
        cib.options(cluster.now()).flag(ClusterOption.HAVE_WATCHDOG)
            && WatchdogRefusals.isReliedOn(cluster);
    cluster.nodes().stream()
        .filter(Node::isMember)
        .forEach(node ->
            byNode.put(
                node.name(),
                FencingConfigurationReader.read(
                    FenceDeviceConfig.devices(cib, cluster.now(), new NodeName(node.name())),
                    AgentAbilities.UNKNOWN,
                    _ -> {})));
  }

  /** The devices that have a node as a target. */
  ImmutableList<String> devices(String name) {
    return byNode.values().stream()
        .flatMap(fencer -> fencer.devices().values().stream())
        .filter(device -> device.hosts().mustAsk() || device.hosts().include(new NodeName(name)))
        .map(FenceDevice::id)
        .distinct()
        .collect(toImmutableList());
  }

  boolean canFence(ClusterState cluster, String name, Set<String> broken) {
    NodeName target = new NodeName(name);
    List<FencingConfiguration> others =
        cluster.nodes().stream()
            .filter(Node::online)
            .flatMap(node -> Stream.ofNullable(byNode.get(node.name())))
            .toList();
    List<String> able =
        others.stream()
            .flatMap(fencer -> fencer.devices().values().stream())
            .filter(device ->
                !broken.contains(device.id())
                    && (device.hosts().mustAsk() || device.hosts().include(target)))
            .map(FenceDevice::id)
            .toList();
    return (watchdog && byNode.containsKey(name))
        || (!able.isEmpty()
            && others.getFirst().levels(target).stream()
                .anyMatch(level -> able.containsAll(level.devices())));
  }
}

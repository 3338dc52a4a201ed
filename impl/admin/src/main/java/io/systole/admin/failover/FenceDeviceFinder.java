package io.systole.admin.failover;

import static com.google.common.collect.ImmutableList.toImmutableList;

import com.google.common.collect.ImmutableList;
import io.systole.cib.Cib;
import io.systole.cib.CibException;
import io.systole.cib.options.ClusterOption;
import io.systole.cib.options.FencingWatchdogTimeout;
import io.systole.cib.values.Values;
import io.systole.kernel.NodeName;
import io.systole.node.ExpectedFenceDevices;
import io.systole.protocol.fencing.FenceDevice;
import io.systole.protocol.fencing.FencingConfiguration;
import io.systole.scheduler.state.ClusterState;
import io.systole.scheduler.state.Node;
import java.time.Duration;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Finds the devices or the watchdog that can fence each node, as the fencers would. */
public final class FenceDeviceFinder {
  private final Map<String, FencingConfiguration> byNode = new TreeMap<>();
  private final Optional<FencingWatchdogTimeout> watchdog;

  public FenceDeviceFinder(ClusterState cluster) {
    Cib cib = checked(cluster);
    watchdog =
        Optional.of(FencingWatchdogTimeout.of(cluster.options().values()))
            .filter(FencingWatchdogTimeout::isSet)
            .filter(_ -> cib.options(cluster.now()).flag(ClusterOption.HAVE_WATCHDOG));
    for (Node node : cluster.nodes()) {
      if (node.isMember() && NodeName.isValid(node.name())) {
        byNode.put(
            node.name(),
            ExpectedFenceDevices.configuration(cib, cluster.now(), new NodeName(node.name())));
      }
    }
  }

  public ImmutableList<String> devices(String name) {
    return byNode.values().stream()
        .flatMap(fencer -> fencer.devices().values().stream())
        .filter(device -> ExpectedFenceDevices.covers(device, new NodeName(name)))
        .map(FenceDevice::id)
        .distinct()
        .collect(toImmutableList());
  }

  public boolean canFence(ClusterState cluster, String name, Set<String> broken) {
    return means(cluster, name, broken).isPresent() || watchdogWait(cluster, name).isPresent();
  }

  /** The devices that the online nodes would use to fence a node, avoiding {@code broken} ones. */
  public Optional<ExpectedFenceDevices> means(
      ClusterState cluster, String name, Set<String> broken) {
    return Optional.of(name)
        .filter(NodeName::isValid)
        .flatMap(valid ->
            ExpectedFenceDevices.of(
                cluster.nodes().stream()
                    .filter(Node::online)
                    .flatMap(node -> Stream.ofNullable(byNode.get(node.name())))
                    .toList(),
                new NodeName(valid),
                broken));
  }

  /** The time that fencing a node by its watchdog takes; empty if that is not configured. */
  public Optional<Duration> watchdogWait(ClusterState cluster, String name) {
    Stream<Duration> reset =
        Optional.ofNullable(cluster.node(name))
            .flatMap(node -> node.attribute("watchdog-reset-time"))
            .flatMap(Values::strictDuration)
            .stream();
    return watchdog
        .filter(_ -> byNode.containsKey(name))
        .flatMap(wait ->
            Stream.concat(Stream.of(wait.configured()), reset).max(Comparator.naturalOrder()));
  }

  private static Cib checked(ClusterState cluster) {
    try {
      return Cib.of(cluster.cib());
    } catch (CibException e) {
      throw new IllegalArgumentException("the command has checked the CIB", e);
    }
  }
}

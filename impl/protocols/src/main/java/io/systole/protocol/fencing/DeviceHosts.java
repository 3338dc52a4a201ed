package io.systole.protocol.fencing;

import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.ImmutableSortedSet;
import io.systole.kernel.NodeName;

/**
 * The nodes that a device can fence, and the device's names for them.
 *
 * @param listed the nodes that the configuration names
 * @param ports the device's name for a node, if not the node name ({@code pcmk_host_map})
 */
public record DeviceHosts(
    DeviceTargetDiscovery check,
    ImmutableSortedSet<NodeName> listed,
    ImmutableSortedMap<NodeName, String> ports) {

  /** A device that fences these nodes by their names. */
  public static DeviceHosts of(NodeName... nodes) {
    return new DeviceHosts(
        DeviceTargetDiscovery.STATIC_LIST,
        ImmutableSortedSet.copyOf(nodes),
        ImmutableSortedMap.of());
  }

  /** Returns the device's name for {@code node}. */
  public String port(NodeName node) {
    return node.lookUp(ports).orElse(node.value());
  }

  /** Whether the agent has to be asked which nodes it can fence. */
  public boolean mustAsk() {
    return switch (check) {
      case DYNAMIC_LIST, STATUS -> true;
      case STATIC_LIST, NONE -> false;
    };
  }

  /** Whether the configuration alone shows that the device can fence {@code node}. */
  public boolean include(NodeName node) {
    return switch (check) {
      case STATIC_LIST ->
          listed.stream().anyMatch(written -> NodeName.same(written.value(), node.value()));
      case NONE -> true;
      case DYNAMIC_LIST, STATUS -> false;
    };
  }
}

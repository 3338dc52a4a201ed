package io.systole.scheduler.preferences;

import io.systole.scheduler.preferences.Preferences.Discovery;
import io.systole.scheduler.state.Node;
import io.systole.scheduler.state.Resource;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.Map;

/** The {@code resource-discovery} mode of each resource on each node: where to probe. */
public final class ResourceDiscoveryModes {

  private final Map<Resource, Map<Node, Discovery>> modes = new LinkedHashMap<>();

  private final BitSet exclusive = new BitSet();

  ResourceDiscoveryModes() {}

  void put(Resource resource, Node node, Discovery mode) {
    if (mode == Discovery.EXCLUSIVE) {
      exclusive.set(resource.index());
    }
    modes
        .computeIfAbsent(resource, r -> new LinkedHashMap<>())
        .merge(node, mode, (a, b) -> a.compareTo(b) >= 0 ? a : b);
  }

  public Discovery mode(Resource resource, Node node) {
    Map<Node, Discovery> byNode = modes.get(resource);
    Discovery mode = byNode == null ? null : byNode.get(node);
    return mode == null ? Discovery.ALWAYS : mode;
  }

  /** Whether the resource is probed only on the nodes that its exclusive constraints name. */
  public boolean isExclusive(Resource resource) {
    return exclusive.get(resource.index());
  }
}

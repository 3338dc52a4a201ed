package io.systole.scheduler.display;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import io.systole.scheduler.state.ClusterState;
import io.systole.scheduler.state.Node;
import io.systole.scheduler.state.Resource;
import java.util.List;

/**
 * The names that a display is limited to.
 *
 * @param all whether there is no limit
 */
record NameFilter(boolean all, ImmutableSet<String> listed) {

  static final NameFilter ALL = new NameFilter(true, ImmutableSet.of());

  boolean has(String name) {
    return all || listed.contains(name);
  }

  /** Whether nothing can be shown, because the requested name matches nothing. */
  boolean none() {
    return !all && listed.isEmpty();
  }

  static NameFilter ofNodes(ClusterState cluster, String asked) {
    if (isEverything(asked)) {
      return ALL;
    }
    ImmutableSet.Builder<String> found = ImmutableSet.builder();
    List<String> tagged = cluster.tags().getOrDefault(asked, ImmutableList.of());
    for (Node node : cluster.nodes()) {
      if (node.name().equalsIgnoreCase(asked)) {
        return new NameFilter(false, ImmutableSet.of(node.name()));
      }
      if (tagged.contains(node.id()) || tagged.contains(node.name())) {
        found.add(node.name());
      }
    }
    return new NameFilter(false, found.build());
  }

  static NameFilter ofResources(ClusterState cluster, String asked) {
    if (isEverything(asked)) {
      return ALL;
    }
    Resource one = ResourceFilter.find(cluster, asked);
    if (one != null) {
      String name = asked.contains(":") ? one.id() : ResourceFilter.name(one);
      return new NameFilter(false, ImmutableSet.of(name));
    }
    ImmutableSet.Builder<String> found = ImmutableSet.builder();
    for (String member : cluster.tags().getOrDefault(asked, ImmutableList.of())) {
      Resource resource = ResourceFilter.find(cluster, member);
      if (resource != null) {
        found.add(ResourceFilter.name(resource));
      }
    }
    return new NameFilter(false, found.build());
  }

  private static boolean isEverything(String asked) {
    return asked.isEmpty() || asked.equals("*");
  }
}

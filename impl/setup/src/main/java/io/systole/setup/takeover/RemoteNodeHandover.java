package io.systole.setup.takeover;

import com.google.common.collect.ImmutableSet;
import io.systole.cib.options.NvPair;
import io.systole.scheduler.simulate.Services;
import io.systole.scheduler.state.ClusterState;
import io.systole.scheduler.state.Resource;
import io.systole.xml.Element;
import java.util.Set;

/**
 * Hands remote nodes, guests and bundles to the new cluster manager. Their resources keep running
 * when the old manager stops, but their connections end. The new manager must reconnect to find
 * those resources. Maintenance mode prevents that, so one step of the takeover ends the maintenance
 * for the connections only.
 */
final class RemoteNodeHandover {

  private RemoteNodeHandover() {}

  static boolean isNeeded(ClusterState cluster) {
    return cluster.nodes().stream().anyMatch(node -> !node.isMember() && node.online());
  }

  /** A copy of the CIB in which only connections and their VMs or containers are managed. */
  static Element connecting(Element cib) {
    ImmutableSet.Builder<String> managed = ImmutableSet.builder();
    for (Resource resource : Services.present(cib).resources()) {
      if (resource.isConnection()) {
        managed.add(resource.configId());
        Resource guest = resource.container();
        if (guest != null) {
          managed.add(guest.configId());
        }
      }
    }
    return held(TakeoverChecks.thawed(cib), managed.build());
  }

  private static Element held(Element element, Set<String> managed) {
    return switch (element.name()) {
      case "cib", "configuration", "resources", "group", "clone", "master", "bundle" ->
          element.withChildren(element.children().stream().map(it -> held(it, managed)).toList());
      case "primitive" -> managed.contains(element.id()) ? element : inMaintenance(element);
      default -> element;
    };
  }

  private static Element inMaintenance(Element primitive) {
    String id = primitive.id() + "-systole-takeover";
    return primitive.plus(
        Element.of("meta_attributes", "id", id, "score", "INFINITY")
            .plus(NvPair.of(id + "-on", "maintenance", "true")));
  }
}

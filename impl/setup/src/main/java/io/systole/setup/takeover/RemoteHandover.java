package io.systole.setup.takeover;

import com.google.common.collect.ImmutableSet;
import io.systole.cib.options.NvPair;
import io.systole.scheduler.simulate.Services;
import io.systole.scheduler.state.ClusterState;
import io.systole.scheduler.state.Resource;
import io.systole.xml.Element;
import java.util.Set;

/**
 * Hands remote nodes, guests and bundles to the new manager. Their connections end with the old
 * manager, but their resources keep running. In maintenance mode the new manager would not connect,
 * and so would not find these resources. So one step of the takeover ends the maintenance for the
 * connections only.
 */
final class RemoteHandover {

  private RemoteHandover() {}

  static boolean isNeeded(ClusterState cluster) {
    return cluster.nodes().stream().anyMatch(node -> !node.isMember() && node.online());
  }

  /** A copy of the CIB in which all but remote connections and their guests are in maintenance. */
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

package io.systole.setup.takeover;

import com.google.common.collect.ImmutableSet;
import io.systole.cib.options.NvPair;
import io.systole.scheduler.simulate.Services;
import io.systole.scheduler.state.ClusterState;
import io.systole.scheduler.state.Resource;
import io.systole.xml.Element;
import java.util.Set;

/**
 * How remote nodes, guests and bundles change their manager. Their connections end with the old
 * manager, and their resources run on. In maintenance the new manager would not connect, and so
 * would not find these resources. Therefore it manages the connections alone for one step.
 */
final class RemoteHandover {

  private RemoteHandover() {}

  static boolean isNeeded(ClusterState cluster) {
    return cluster.nodes().stream().anyMatch(node -> !node.isMember() && node.online());
  }

  /** The CIB in which only connections are managed, and the guests that they lead into. */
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

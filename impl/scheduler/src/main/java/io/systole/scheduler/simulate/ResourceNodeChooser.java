package io.systole.scheduler.simulate;

import io.systole.scheduler.state.Node;
import io.systole.scheduler.state.Resource;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Chooses the current node of a resource, which may be active on several nodes. */
final class ResourceNodeChooser {

  private ResourceNodeChooser() {}

  /**
   * Returns the source of an unfinished migration, or else the first node that runs the resource.
   * If the resource needs no fencing, a clean online node takes priority over the other nodes.
   */
  static @Nullable Node current(Resource resource) {
    List<Node> running = resource.status().running();
    Node source = resource.status().partialMigrationSource();
    if (source != null && running.contains(source)) {
      return source;
    }
    boolean keepsUnclean = resource.needsFencing();
    Node first = null;
    for (Node node : running) {
      boolean trusted = node.online() && !node.unclean();
      boolean better = first != null && !(first.online() && !first.unclean());
      if (first == null || (!keepsUnclean && trusted && better)) {
        first = node;
      }
    }
    return first;
  }
}

package io.systole.scheduler.simulate;

import io.systole.scheduler.state.Node;
import io.systole.scheduler.state.Resource;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Chooses the current node of a resource, which may be active on several nodes. */
final class ResourceNodeChooser {

  private ResourceNodeChooser() {}

  /**
   * The source of an unfinished migration, or else the first node that runs the resource. For a
   * resource that needs no fencing, a node that is online and not to be fenced is preferred.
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

package io.systole.scheduler.simulate;

import io.systole.scheduler.state.Node;
import io.systole.scheduler.state.Resource;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Chooses the current node of a resource, which may be active on several nodes. */
final class ResourceNodeChooser {

  private ResourceNodeChooser() {}

  /** Prefers a migration's source. Next, a resource that needs no fencing gets a clean node. */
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

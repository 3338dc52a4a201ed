package io.systole.scheduler.preferences;

import io.systole.cib.values.Score;
import io.systole.scheduler.state.Node;
import io.systole.scheduler.state.Resource;
import io.systole.scheduler.state.Role;
import org.jspecify.annotations.Nullable;

/**
 * Places a resource that has a {@code container}: on the same node as the container, or, if the
 * container provides a guest node, on that guest.
 */
final class ContainerRule {

  private static final int NESTED = 10_000;

  private final PreferenceBuilder builder;

  ContainerRule(PreferenceBuilder builder) {
    this.builder = builder;
  }

  void apply() {
    for (Resource resource : builder.cluster.resources()) {
      Resource container = resource.container();
      if (container != null && resource.status().managed()) {
        apply(resource, container);
      }
    }
  }

  private void apply(Resource resource, Resource container) {
    if (resource.isConnection() && !resource.maybeNested()) {
      keepOffRemoteNodes(container);
    }
    Resource connection = resource.isConnection() ? null : connection(container);
    if (connection == null) {
      colocate(resource, container);
    } else {
      bindToNode(resource, connection);
    }
  }

  /** Bans a guest node's container from all remote and guest nodes. */
  private void keepOffRemoteNodes(Resource container) {
    for (Node node : builder.cluster.nodes()) {
      if (node.connection() != null && builder.scores.get(container.index()).has(node.index())) {
        builder.add(container, node, -Score.INFINITY, "", "a guest cannot run on a remote node");
      }
    }
  }

  private static @Nullable Resource connection(Resource container) {
    if (container.isConnection()) {
      return container;
    }
    for (Resource inside : container.contents()) {
      if (inside.isConnection()) {
        return inside;
      }
    }
    return null;
  }

  private void bindToNode(Resource resource, Resource connection) {
    for (Node node : builder.cluster.nodes()) {
      boolean listed = builder.scores.get(resource.index()).has(node.index());
      if (node.connection() != connection && listed) {
        builder.add(
            resource,
            node,
            -Score.INFINITY,
            "",
            "it has to run on the guest node " + connection.id());
      }
    }
  }

  /**
   * The score that keeps a resource on the same node as its container, normally INFINITY. A
   * bundle's connection gets a finite score, because the container may run on a remote node. A
   * connection cannot run on a remote node, so a mandatory colocation would keep it stopped.
   */
  private static int score(Resource resource) {
    return resource.maybeNested() ? NESTED : Score.INFINITY;
  }

  private void colocate(Resource resource, Resource container) {
    Colocation colocation =
        new Colocation(
            "#resource-with-container",
            resource,
            container,
            score(resource),
            Role.UNKNOWN,
            Role.UNKNOWN,
            "#uname",
            true,
            true);
    builder.dependsOn.put(resource, colocation);
    builder.dependents.put(container, colocation);
  }
}

package io.systole.scheduler.ordering;

import io.systole.scheduler.actions.Action;
import io.systole.scheduler.preferences.OrderingRelation;
import io.systole.scheduler.state.Node;
import io.systole.scheduler.state.Resource;

/**
 * Drops impossible orderings, in which a guest's machine waits for a resource on that guest. Only
 * the implicit orderings of guests may have that direction.
 */
final class InvalidGuestOrderingRemover {

  private final ActionGraph graph;

  InvalidGuestOrderingRemover(ActionGraph graph) {
    this.graph = graph;
  }

  void drop() {
    for (Node node : graph.actions.cluster().nodes()) {
      Resource connection = node.isGuest() ? node.connection() : null;
      Resource container = connection == null ? null : connection.container();
      if (container != null) {
        graph.of(container).forEach(action -> drop(action, node));
      }
    }
  }

  private void drop(Action action, Node guest) {
    for (ActionLink link : graph.before(action)) {
      boolean onGuest = link.first.resource() != null && link.first.node() == guest;
      if (onGuest && !link.has(OrderingRelation.GUEST_ALLOWED)) {
        link.flags = 0;
      }
    }
  }
}

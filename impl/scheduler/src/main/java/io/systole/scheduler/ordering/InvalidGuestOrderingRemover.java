package io.systole.scheduler.ordering;

import io.systole.scheduler.actions.Action;
import io.systole.scheduler.preferences.OrderingRelation;
import io.systole.scheduler.state.Node;
import io.systole.scheduler.state.Resource;

/**
 * Drops the orderings that make a guest's VM wait for a resource inside that guest. The scheduler's
 * own orderings, marked {@code GUEST_ALLOWED}, are kept.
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

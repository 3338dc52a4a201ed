package io.systole.scheduler.actions;

import static io.systole.scheduler.preferences.OrderingRelation.FIRST_IMPLIES_THEN;
import static io.systole.scheduler.preferences.OrderingRelation.ORDERED;
import static io.systole.scheduler.preferences.OrderingRelation.THEN_IMPLIES_FIRST;
import static io.systole.scheduler.preferences.OrderingRelation.UNRUNNABLE_FIRST_BLOCKS;

import io.systole.kernel.Task;
import io.systole.scheduler.state.Resource;

/** Orders a contained resource: it starts after its container, and stops before it. */
final class ContainerOrderings {

  private final ActionsBuilder actions;

  ContainerOrderings(ActionsBuilder actions) {
    this.actions = actions;
  }

  void add(Resource resource) {
    Resource container = resource.container();
    if (container == null) {
      return;
    }
    if (resource.isConnection()) {
      // An unprobed container looks stopped, so the plan would restart its connection. Delay the
      // connection's stop until the probe has shown whether the container runs.
      actions.order(container, Task.MONITOR, resource, Task.STOP, Ordering.bits(ORDERED));
    } else if (isNode(container)) {
      return;
    }
    actions.order(
        container,
        Task.START,
        resource,
        Task.START,
        Ordering.bits(FIRST_IMPLIES_THEN, UNRUNNABLE_FIRST_BLOCKS));
    actions.order(resource, Task.STOP, container, Task.STOP, Ordering.bits(THEN_IMPLIES_FIRST));
  }

  /** Whether the container is a remote node or guest. {@code RemoteOrderings} handles those. */
  private static boolean isNode(Resource container) {
    return container.isConnection()
        || container.contents().stream().anyMatch(Resource::isConnection);
  }
}

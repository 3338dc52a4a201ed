package io.systole.scheduler.actions;

import static io.systole.scheduler.preferences.OrderingRelation.FIRST_IMPLIES_THEN;
import static io.systole.scheduler.preferences.OrderingRelation.ORDERED;

import io.systole.kernel.Task;
import io.systole.scheduler.state.Node;
import io.systole.scheduler.state.Resource;

/** Deletes a resource's history from a node. */
final class HistoryDeletion {

  private HistoryDeletion() {}

  static void add(ActionsBuilder actions, Resource resource, Node node, boolean optional) {
    if (resource.status().failed() || !actions.conditions.clean(node)) {
      return;
    }
    actions.action(resource, Task.DELETE, node, optional);
    int flags = Ordering.bits(optional ? FIRST_IMPLIES_THEN : ORDERED);
    actions.order(resource, Task.STOP, resource, Task.DELETE, flags);
    actions.order(resource, Task.DELETE, resource, Task.START, flags);
  }
}

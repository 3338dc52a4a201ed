package io.systole.scheduler.graph;

import com.google.common.collect.ImmutableList;
import io.systole.kernel.Task;
import io.systole.scheduler.actions.Action;
import io.systole.scheduler.ordering.OrderedActions;
import io.systole.scheduler.state.Node;
import io.systole.scheduler.state.Resource;
import io.systole.xml.Element;

/** Finds the nodes that are expected to be down after an action. */
final class ExpectedDownNodes {

  private final OrderedActions ordered;

  ExpectedDownNodes(OrderedActions ordered) {
    this.ordered = ordered;
  }

  ImmutableList<String> by(Action action) {
    Node node = action.node();
    if (node == null) {
      return ImmutableList.of();
    }
    return switch (action.task()) {
      case FENCE ->
          "on".equals(action.meta().get("stonith_action")) ? ImmutableList.of() : withGuests(node);
      case SHUTDOWN -> ImmutableList.of(node.id());
      case STOP -> byStop(action);
      default -> ImmutableList.of();
    };
  }

  private ImmutableList<String> withGuests(Node node) {
    ImmutableList.Builder<String> ids = ImmutableList.builder();
    ids.add(node.id());
    for (Node other : ordered.actions().cluster().nodes()) {
      Resource connection = other.isGuest() ? other.connection() : null;
      Resource container = connection == null ? null : connection.container();
      if (container != null && container.status().running().contains(node)) {
        ids.add(other.id());
      }
    }
    return ids.build();
  }

  /** The stop of a connection takes its remote node down, unless the connection migrates. */
  private ImmutableList<String> byStop(Action stop) {
    Resource resource = stop.resource();
    if (resource == null || !resource.isConnection()) {
      return ImmutableList.of();
    }
    boolean migrates =
        ordered.actions().table().of(resource, Task.MIGRATE_TO, 0).stream().anyMatch(this::done)
            || ordered.actions().table().of(resource, Task.MIGRATE_FROM, 0).stream()
                .anyMatch(this::done);
    return migrates ? ImmutableList.of() : ImmutableList.of(resource.id());
  }

  private boolean done(Action action) {
    return ordered.runnable(action) && !ordered.optional(action);
  }

  static Element element(ImmutableList<String> ids) {
    Element.Builder downed = Element.builder("downed");
    ids.forEach(id -> downed.child(Element.of("node", "id", id)));
    return downed.build();
  }
}

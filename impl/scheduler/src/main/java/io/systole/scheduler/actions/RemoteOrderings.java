package io.systole.scheduler.actions;

import static io.systole.scheduler.preferences.OrderingRelation.FIRST_IMPLIES_THEN;
import static io.systole.scheduler.preferences.OrderingRelation.GUEST_ALLOWED;
import static io.systole.scheduler.preferences.OrderingRelation.ORDERED;
import static io.systole.scheduler.preferences.OrderingRelation.THEN_IMPLIES_FIRST;
import static io.systole.scheduler.preferences.OrderingRelation.UNRUNNABLE_FIRST_BLOCKS;

import io.systole.kernel.Task;
import io.systole.scheduler.preferences.OrderingRelation;
import io.systole.scheduler.state.FenceCause;
import io.systole.scheduler.state.Node;
import io.systole.scheduler.state.Resource;
import io.systole.scheduler.state.Role;
import java.util.List;

/**
 * Orders the actions on a remote or guest node so that they run while its connection is up. If a
 * needed stop or probe can't reach a remote node, also marks that node for fencing.
 */
final class RemoteOrderings {

  private final ActionsBuilder actions;

  RemoteOrderings(ActionsBuilder actions) {
    this.actions = actions;
  }

  void add() {
    if (actions.cluster.nodes().stream().allMatch(Node::isMember)) {
      return;
    }
    for (Action action : List.copyOf(actions.table.all())) {
      Resource resource = action.resource;
      if (resource == null) {
        continue;
      }
      if (resource.isConnection() && action.is(Task.CLEAR_FAIL_COUNT)) {
        actions.order(Ordering.End.only(action), Ordering.End.of(resource, Task.START), ORDERED);
        continue;
      }
      Node node = action.node;
      Resource connection = node == null ? null : node.connection();
      if (node == null || connection == null) {
        continue;
      }
      keepUntilReached(action, node, connection);
      Resource container = connection.container();
      if (container == null) {
        addRemote(action, node, connection);
      } else {
        addGuest(action, connection, container);
      }
    }
  }

  /** Delays the stop of a resource that moves to a remote node until that node is connected. */
  private void keepUntilReached(Action start, Node node, Resource connection) {
    Resource resource = start.resource;
    // Exception: don't delay the stop if utilization is in use and the remote node is online. The
    // connection may have to restart, and may need the capacity that this stop frees.
    boolean reached =
        actions.cluster.isForLivePlan()
            && !actions.cluster.options().placementStrategy().equals("default")
            && node.online()
            && !node.unclean();
    if (!start.is(Task.START) || resource == null || reached) {
      return;
    }
    for (Action stop : actions.table.of(resource, Task.STOP, 0)) {
      if (stop.node != node) {
        actions.order(Ordering.End.of(connection, Task.START), Ordering.End.of(stop), ORDERED);
      }
    }
  }

  private void after(Resource started, Action action, OrderingRelation... further) {
    int flags = Ordering.bits(GUEST_ALLOWED, UNRUNNABLE_FIRST_BLOCKS) | Ordering.bits(further);
    actions.orderings.add(
        new Ordering(Ordering.End.of(started, Task.START), Ordering.End.of(action), flags));
  }

  private void before(Action action, Resource connection, OrderingRelation... further) {
    int flags = Ordering.bits(GUEST_ALLOWED) | Ordering.bits(further);
    actions.orderings.add(
        new Ordering(Ordering.End.of(action), Ordering.End.of(connection, Task.STOP), flags));
  }

  private void addGuest(Action action, Resource connection, Resource container) {
    switch (action.task) {
      case START, PROMOTE -> afterGuest(action, connection, container);
      case STOP, DEMOTE, MIGRATE_TO -> {
        // The resources in a failed container end with the container, and need no connection.
        if (!container.status().failed()) {
          before(action, connection);
        }
      }
      case CANCEL -> {
        // A cancellation needs no ordering: a monitor ends with its node's connection anyway.
      }
      default -> afterConnection(action, connection);
    }
  }

  /**
   * Orders an action after the starts of a guest's connection and container. If both starts are
   * blocked, the user sees only the ordering added last as the reason. That should be the
   * connection if it can run nowhere, and otherwise the container.
   */
  private void afterGuest(Action action, Resource connection, Resource container) {
    boolean placed = actions.assignment.node(connection) != null;
    if (placed) {
      after(connection, action);
    }
    after(container, action, FIRST_IMPLIES_THEN);
    if (!placed) {
      after(connection, action);
    }
  }

  private void afterConnection(Action action, Resource connection) {
    if (action.interval > 0 && !isCancelled(action)) {
      // Whenever the connection starts, the remote node's recurring monitors must start again.
      after(connection, action, FIRST_IMPLIES_THEN);
    } else {
      after(connection, action);
    }
  }

  private boolean isCancelled(Action action) {
    Resource resource = action.resource;
    String task = ActionsOfOneTask.cancellationOf(action.key());
    return resource != null
        && actions.table.of(resource, task, action.interval).stream()
            .anyMatch(cancel -> cancel.node == action.node);
  }

  private void addRemote(Action action, Node node, Resource connection) {
    RemoteReachability reach = RemoteReachability.of(actions, node, connection);
    switch (action.task) {
      case START, PROMOTE, MIGRATE_FROM -> {
        if (reach == RemoteReachability.BROKEN) {
          // When the lost connection starts again, this action must run too, to recover the
          // resource.
          after(connection, action, FIRST_IMPLIES_THEN);
        } else {
          after(connection, action);
        }
      }
      case STOP, MIGRATE_TO -> addLeaving(action, node, connection, reach);
      case DEMOTE -> {
        if (reach == RemoteReachability.MOVING || reach == RemoteReachability.UNSURE) {
          after(connection, action);
        }
      }
      default -> addOther(action, node, connection, reach);
    }
  }

  private void addLeaving(Action stop, Node node, Resource connection, RemoteReachability reach) {
    switch (reach) {
      case REACHED -> before(stop, connection, THEN_IMPLIES_FIRST);
      case BROKEN ->
          actions.conditions = actions.conditions.lost(node, FenceCause.UNREACHABLE_WITH_RESOURCES);
      case MOVING, UNSURE, CLOSED -> {
        if (actions.nextRole(connection) == Role.STOPPED) {
          before(stop, connection, THEN_IMPLIES_FIRST);
        } else {
          after(connection, stop);
        }
      }
    }
  }

  private void addOther(Action action, Node node, Resource connection, RemoteReachability reach) {
    boolean probe = action.is(Task.MONITOR) && action.interval == 0;
    if (probe && reach == RemoteReachability.BROKEN) {
      actions.conditions = actions.conditions.lost(node, FenceCause.UNREACHABLE_AND_UNKNOWN);
    }
    boolean closing =
        reach == RemoteReachability.CLOSED && !connection.status().running().isEmpty();
    if (action.interval == 0 && closing) {
      // Before the connection closes, it must be known that nothing still runs on the node.
      before(action, connection, UNRUNNABLE_FIRST_BLOCKS);
    } else {
      afterConnection(action, connection);
    }
  }
}

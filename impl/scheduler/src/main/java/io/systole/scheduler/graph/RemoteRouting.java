package io.systole.scheduler.graph;

import io.systole.kernel.Task;
import io.systole.scheduler.actions.Action;
import io.systole.scheduler.assignment.Assignment;
import io.systole.scheduler.ordering.OrderedActions;
import io.systole.scheduler.state.Node;
import io.systole.scheduler.state.Resource;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Finds the cluster nodes that are involved in an action on a remote or guest node. */
final class RemoteRouting {

  private final OrderedActions ordered;
  private final Assignment assignment;

  RemoteRouting(OrderedActions ordered) {
    this.ordered = ordered;
    this.assignment = ordered.actions().assignment();
  }

  /** The cluster node that forwards an action to its remote node; null if none is needed. */
  @Nullable Node router(Action action) {
    Node node = action.node();
    Resource connection = node == null ? null : node.connection();
    if (connection == null || action.is(Task.FENCE)) {
      return null;
    }
    Node before = current(connection);
    Node after = assignment.node(connection);
    if (before == null || after == null) {
      return before == null ? after : before;
    }
    return ordered.isOwed(action) || goesBeforeMove(action, connection) ? before : after;
  }

  /**
   * Actions that take resources down run before the connection moves. All others run afterwards.
   */
  private boolean goesBeforeMove(Action action, Resource connection) {
    // migrate_from waits for the new connection, so it is routed through the new host. Pacemaker's
    // graph names the old host.
    if (action.is(Task.MIGRATE_FROM) && ordered.actions().cluster().isForLivePlan()) {
      return false;
    }
    boolean halfMoved =
        connection.container() == null && connection.status().partialMigrationTarget() != null;
    return !halfMoved && takesDown(reportedTask(action));
  }

  private static Task reportedTask(Action action) {
    return action.is(Task.NOTIFY)
        ? Task.of(action.meta().getOrDefault("notify_operation", action.operation()))
        : action.task();
  }

  private static boolean takesDown(Task task) {
    return switch (task) {
      case CANCEL, STOP, DEMOTE, MIGRATE_TO, MIGRATE_FROM -> true;
      default -> false;
    };
  }

  /** Returns the node that runs a guest's container during the action, or null if it is unknown. */
  @Nullable Node host(Action action) {
    Node node = action.node();
    Resource connection = node == null || !node.isGuest() ? null : node.connection();
    Resource container = connection == null ? null : connection.container();
    if (container == null) {
      return null;
    }
    return switch (reportedTask(action)) {
      case STOP, STOPPED, DEMOTE, DEMOTED -> current(container);
      case START, STARTED, MONITOR, PROMOTE, PROMOTED -> assignment.node(container);
      default -> null;
    };
  }

  private static @Nullable Node current(Resource resource) {
    List<Node> running = resource.status().running();
    return running.isEmpty() ? null : running.getFirst();
  }
}

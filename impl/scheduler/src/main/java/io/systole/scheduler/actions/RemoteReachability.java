package io.systole.scheduler.actions;

import io.systole.scheduler.state.Node;
import io.systole.scheduler.state.Resource;
import io.systole.scheduler.state.ResourceStatus;
import io.systole.scheduler.state.Role;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Whether a remote node is reachable, judged by its connection's state and planned actions. */
enum RemoteReachability {
  /** The connection is up and stays, or moves in an orderly way. */
  REACHED,
  /** The connection is migrating, or its host is lost, and it will run on another node. */
  MOVING,
  /** Reachability will be known only after the connection has started again. */
  UNSURE,
  /** The connection has failed or lost its host, and the plan will not start it again. */
  BROKEN,
  /** The connection is stopped, or is being stopped in an orderly way. */
  CLOSED;

  static RemoteReachability of(ActionsBuilder actions, Node remote, Resource connection) {
    ResourceStatus status = connection.status();
    List<Node> running = status.running();
    Node host = running.isEmpty() ? null : running.getFirst();
    boolean ends =
        actions.nextRole(connection) == Role.STOPPED || actions.assignment.node(connection) == null;
    if (ends) {
      return ending(actions, remote, connection, host);
    }
    if (host == null) {
      return UNSURE;
    }
    boolean migrates =
        running.size() > 1
            && status.partialMigrationSource() != null
            && status.partialMigrationTarget() != null;
    return migrates || !actions.conditions.clean(host) ? MOVING : REACHED;
  }

  private static RemoteReachability ending(
      ActionsBuilder actions, Node remote, Resource connection, @Nullable Node host) {
    if (host != null && actions.conditions.unclean(host)) {
      return BROKEN;
    }
    if (!connection.status().failed()) {
      return CLOSED;
    }
    boolean triedAgainLater =
        actions.nextRole(connection) == Role.STOPPED
            && connection.reconnectMillis() > 0
            && remote.remoteWasFenced()
            && !remote.shutdown();
    return triedAgainLater ? UNSURE : BROKEN;
  }
}

package io.systole.scheduler.ordering;

import static java.util.Objects.requireNonNull;

import io.systole.kernel.Task;
import io.systole.scheduler.actions.Action;
import io.systole.scheduler.state.Node;
import io.systole.scheduler.state.Resource;
import java.util.LinkedHashSet;
import java.util.Set;

/**
 * Lets actions go ahead without the probes on remote nodes that are still connecting.
 *
 * <p>A start normally waits for its resource's probes on all nodes. That is slow if a remote node
 * is off, or a guest is booting. So if such a probe is expected to find nothing, actions on other
 * nodes do not wait for it. Actions on the connecting node still do: the DC plans again once that
 * node has connected.
 */
record PendingRemoteProbes(LivePlanActions live) {

  void passOver() {
    Set<Action> distant = new LinkedHashSet<>();
    for (Node node : live.cluster.nodes()) {
      Resource connection = node.connection();
      if (connection == null || !isConnecting(connection)) {
        continue;
      }
      boolean empty =
          node.machine().map(this::isStarting).orElseGet(() -> isEmpty(node, connection));
      live.on(node)
          .filter(Action::isProbe)
          .filter(one -> empty || live.underWay.runsOnce(requireNonNull(one.resource())))
          .forEach(distant::add);
    }
    for (Action then : live.all(_ -> !distant.isEmpty())) {
      live.free(then, first -> distant.contains(first) && first.node() != then.node());
    }
  }

  /**
   * Whether a remote node is assumed to run nothing, so that no action waits for its probes. True
   * after the node's fencing. Also true if the node has no known resources, and the cluster keeps
   * trying in vain to connect. The probes might then never run.
   */
  private boolean isEmpty(Node remote, Resource connection) {
    return remote.remoteWasFenced()
        || (remote.isSilent()
            && !remote.unclean()
            && connection.retriesStartForEver(live.cluster.options()));
  }

  private boolean isConnecting(Resource connection) {
    return isStarting(connection)
        || live.of(connection).anyMatch(one -> live.isOrder(one, Task.START));
  }

  private boolean isStarting(Resource resource) {
    return live.begun(resource, Task.START).findAny().isPresent();
  }
}

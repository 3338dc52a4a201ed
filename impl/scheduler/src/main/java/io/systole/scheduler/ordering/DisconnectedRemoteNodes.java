package io.systole.scheduler.ordering;

import static java.util.Objects.requireNonNull;

import io.systole.cib.history.Claim;
import io.systole.cib.resources.ActiveInstanceLimits;
import io.systole.cib.resources.ResolvedConfiguration;
import io.systole.kernel.NodeName;
import io.systole.kernel.Task;
import io.systole.scheduler.actions.Action;
import io.systole.scheduler.state.ClusterState;
import io.systole.scheduler.state.Node;
import io.systole.scheduler.state.Resource;
import io.systole.scheduler.underway.LedgerNameResolver;
import io.systole.scheduler.underway.OpenClaims;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;

/**
 * Handles disconnected remote nodes whose running resources are unknown. The ledger refuses to
 * start a resource that might already run on such a node. So a plan has to reconnect or fence the
 * node first.
 */
final class DisconnectedRemoteNodes {

  private final LivePlanActions live;
  private final List<Node> nodes;
  private final ActiveInstanceLimits allowed;

  /**
   * @param nodes the unconnected nodes, from the cluster state without assumed results
   */
  DisconnectedRemoteNodes(LivePlanActions live, List<Node> nodes) {
    ClusterState present = live.underWay.present();
    this.live = live;
    this.nodes = nodes;
    this.allowed =
        nodes.isEmpty()
            ? ActiveInstanceLimits.NONE
            : ActiveInstanceLimits.of(ResolvedConfiguration.of(present.cib(), present.now()));
  }

  /**
   * Invents claims on the remote nodes that this plan can neither reconnect nor fence. A resource
   * whose start waits for such a node would wait for ever. With a claim, the scheduler assumes
   * instead that the resource already runs on that node.
   */
  Stream<OpenClaims.Open> beyondReach() {
    return nodes.stream()
        .filter(node -> !isSettled(node))
        .flatMap(node -> waiting(node).stream().map(one -> openClaim(one, node)));
  }

  void order() {
    nodes.forEach(node -> live.hold(answer(node), waiting(node).stream()));
  }

  /** The actions that reconnect the disconnected remote nodes, or ensure that they are off. */
  Stream<Action> answers() {
    return nodes.stream().flatMap(node -> answer(node).stream());
  }

  boolean isEmpty() {
    return nodes.isEmpty();
  }

  private List<Action> waiting(Node node) {
    NodeName name = Claim.spelling(new NodeName(node.name()));
    return live.all(one ->
        live.isOrder(one)
            && isClaimed(requireNonNull(one.resource()))
            && allowed.waitsFor(name, one.resource().nameOnNodes(), one.operation()));
  }

  private static boolean isClaimed(Resource resource) {
    return !resource.isFenceDevice() && !resource.isConnection();
  }

  /**
   * Whether this plan can find out which resources run on the remote node. True if the node is
   * connected or its VM is off. Also true if the plan reconnects, stops or fences the node, unless
   * waiting for those actions would create a cycle.
   */
  private boolean isSettled(Node node) {
    List<Action> answer = answer(node);
    return LedgerNameResolver.isReachable(node)
        || node.machine().filter(one -> one.status().running().isEmpty()).isPresent()
        || (!answer.isEmpty()
            && Collections.disjoint(live.ordered.inputs().upTo(answer), waiting(node)));
  }

  /**
   * The actions that reveal or end whatever runs on a disconnected remote node. These are the
   * node's fencing, the stop or probes of a guest's VM, or the start of the connection.
   */
  private List<Action> answer(Node unheard) {
    Node node = requireNonNull(live.cluster.node(unheard.name()));
    Resource connection = node.connection();
    List<Action> fencings = live.on(node).filter(Action::isFencing).toList();
    if (connection == null || !fencings.isEmpty()) {
      return fencings;
    }
    Resource machine = connection.container();
    if (machine != null) {
      List<Action> stops = live.calls(machine, Task.STOP).toList();
      if (!stops.isEmpty()) {
        return stops;
      }
      if (machine.status().running().stream().noneMatch(LedgerNameResolver::isReachable)) {
        return live.of(machine).filter(Action::isProbe).toList();
      }
    }
    return Stream.concat(
            live.of(connection).filter(one -> live.isOrder(one, Task.START)),
            live.begun(connection, Task.START))
        .toList();
  }

  private static OpenClaims.Open openClaim(Action activation, Node node) {
    Resource resource = requireNonNull(activation.resource());
    Claim claim =
        Claim.of(resource.nameOnNodes(), new NodeName(node.name()), Claim.Role.STARTED, "");
    return new OpenClaims.Open(claim, resource, node, false);
  }
}

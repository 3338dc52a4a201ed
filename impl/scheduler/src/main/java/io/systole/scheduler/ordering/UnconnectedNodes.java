package io.systole.scheduler.ordering;

import static java.util.Objects.requireNonNull;

import io.systole.cib.history.Claim;
import io.systole.cib.resources.Allowances;
import io.systole.cib.resources.ResolvedConfiguration;
import io.systole.kernel.NodeName;
import io.systole.kernel.Task;
import io.systole.scheduler.actions.Action;
import io.systole.scheduler.state.ClusterState;
import io.systole.scheduler.state.Node;
import io.systole.scheduler.state.Resource;
import io.systole.scheduler.underway.LedgerNames;
import io.systole.scheduler.underway.OpenClaims;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;

/**
 * The remote nodes whose claims are unknown until they are connected again. The ledger delays the
 * activations of resources that such a node may hold. So a plan has to connect to the node, or to
 * fence it.
 */
final class UnconnectedNodes {

  private final LiveActions agenda;
  private final List<Node> nodes;
  private final Allowances allowed;

  /** The given nodes belong to the present cluster state, not to the projected state. */
  UnconnectedNodes(LiveActions agenda, List<Node> nodes) {
    ClusterState present = agenda.underWay.present();
    this.agenda = agenda;
    this.nodes = nodes;
    this.allowed =
        nodes.isEmpty()
            ? Allowances.NONE
            : Allowances.of(ResolvedConfiguration.of(present.cib(), present.now()));
  }

  /**
   * The claims to assume on the nodes that this plan neither connects nor fences: one for each
   * activation that waits for such a node. The resource then counts as active there.
   */
  Stream<OpenClaims.Open> beyondReach() {
    return nodes.stream()
        .filter(node -> !isSettled(node))
        .flatMap(node -> waiting(node).stream().map(one -> openClaim(one, node)));
  }

  void order() {
    nodes.forEach(node -> agenda.hold(answer(node), waiting(node).stream()));
  }

  /** The actions after which each of these nodes has reported its claims, or is off. */
  Stream<Action> answers() {
    return nodes.stream().flatMap(node -> answer(node).stream());
  }

  boolean isEmpty() {
    return nodes.isEmpty();
  }

  private List<Action> waiting(Node node) {
    NodeName name = Claim.spelling(new NodeName(node.name()));
    return agenda.all(one ->
        agenda.isOrder(one)
            && isClaimed(requireNonNull(one.resource()))
            && allowed.waitsFor(name, one.resource().nameOnNodes(), one.operation()));
  }

  private static boolean isClaimed(Resource resource) {
    return !resource.isFenceDevice() && !resource.isConnection();
  }

  /**
   * Whether a node's unknown claims get resolved: it is connected, its machine is not running, or
   * the plan connects, stops or fences it without waiting for an activation that the node delays.
   */
  private boolean isSettled(Node node) {
    List<Action> answer = answer(node);
    return LedgerNames.isReachable(node)
        || node.machine().filter(one -> one.status().running().isEmpty()).isPresent()
        || (!answer.isEmpty()
            && Collections.disjoint(agenda.ordered.inputs().upTo(answer), waiting(node)));
  }

  /**
   * The actions that resolve a node's unknown claims: its fencing, its machine's stop or probes, or
   * the start of its connection. The DC plans again when the node has connected.
   */
  private List<Action> answer(Node unheard) {
    Node node = requireNonNull(agenda.cluster.node(unheard.name()));
    Resource connection = node.connection();
    List<Action> fencings = agenda.on(node).filter(Action::isFencing).toList();
    if (connection == null || !fencings.isEmpty()) {
      return fencings;
    }
    Resource machine = connection.container();
    if (machine != null) {
      List<Action> stops = agenda.calls(machine, Task.STOP).toList();
      if (!stops.isEmpty()) {
        return stops;
      }
      if (machine.status().running().stream().noneMatch(LedgerNames::isReachable)) {
        return agenda.of(machine).filter(Action::isProbe).toList();
      }
    }
    return Stream.concat(
            agenda.of(connection).filter(one -> agenda.isOrder(one, Task.START)),
            agenda.begun(connection, Task.START))
        .toList();
  }

  private static OpenClaims.Open openClaim(Action activation, Node node) {
    Resource resource = requireNonNull(activation.resource());
    Claim claim =
        Claim.of(resource.nameOnNodes(), new NodeName(node.name()), Claim.Role.STARTED, "");
    return new OpenClaims.Open(claim, resource, node, false);
  }
}

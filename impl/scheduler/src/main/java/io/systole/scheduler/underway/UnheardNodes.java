package io.systole.scheduler.underway;

import static java.util.Objects.requireNonNull;

import io.systole.cib.history.Claim;
import io.systole.cib.resources.Allowances;
import io.systole.cib.resources.ResolvedConfiguration;
import io.systole.kernel.NodeName;
import io.systole.scheduler.state.ClusterState;
import io.systole.scheduler.state.Node;
import io.systole.scheduler.state.Resource;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The remote nodes whose claims are known only after their next connection. The ledger lets
 * activations wait for such a node, so a plan has to connect to it or to fence it.
 */
final class UnheardNodes {

  private final UnderWay underWay;
  private final List<Node> nodes;
  private final Allowances allowed;

  UnheardNodes(UnderWay underWay, List<Claim> claims) {
    ClusterState present = underWay.present();
    this.underWay = underWay;
    this.nodes =
        claims.stream()
            .filter(claim -> claim.resource().equals(Claim.ANY))
            .flatMap(claim -> Stream.ofNullable(present.node(claim.node().value())))
            .toList();
    this.allowed =
        nodes.isEmpty()
            ? Allowances.NONE
            : Allowances.of(ResolvedConfiguration.of(present.cib(), present.now()));
  }

  /** The activations that nothing in this plan sets free, as claims that count as active. */
  List<OpenClaims.Open> beyondReach(GraphDraft graph) {
    return nodes.stream()
        .filter(node -> !isSettledBy(graph, node))
        .flatMap(node -> waiting(node, graph).stream().map(one -> doubt(one, node)))
        .toList();
  }

  /** Lets the activations wait as the ledger does. */
  void order(GraphDraft graph) {
    nodes.forEach(node -> Vertex.hold(waiting(node, graph), answer(node, graph)));
  }

  /** The actions after which all these nodes have answered or are off. */
  Stream<Vertex> answers(GraphDraft graph) {
    return nodes.stream().flatMap(node -> answer(node, graph).stream());
  }

  boolean isEmpty() {
    return nodes.isEmpty();
  }

  private List<Vertex> waiting(Node node, GraphDraft graph) {
    NodeName name = Claim.spelling(new NodeName(node.name()));
    return graph.all().stream()
        .filter(one -> one.isOrder() && isClaimed(requireNonNull(one.resource())))
        .filter(
            one -> allowed.waitsFor(name, requireNonNull(one.resource()).nameOnNodes(), one.task()))
        .toList();
  }

  private static boolean isClaimed(Resource resource) {
    return !resource.isFenceDevice() && !resource.isConnection();
  }

  /**
   * A connected node loses its claim when the plan begins, and a guest with those of its machine.
   */
  private boolean isSettledBy(GraphDraft graph, Node node) {
    List<Vertex> answer = answer(node, graph);
    Set<Vertex> first = Vertex.withInputs(answer);
    Resource connection = node.connection();
    Resource machine = connection == null ? null : connection.container();
    return Subjects.isReachable(node)
        || (machine != null && machine.status().running().isEmpty())
        || (!answer.isEmpty() && Collections.disjoint(first, waiting(node, graph)));
  }

  /** The DC plans anew when the node has connected. A guest ends with its machine. */
  private List<Vertex> answer(Node unheard, GraphDraft graph) {
    Node node = requireNonNull(graph.plan().cluster().node(unheard.name()));
    Resource connection = node.connection();
    List<Vertex> fencings = graph.on(node).stream().filter(Vertex::isFencing).toList();
    if (connection == null || !fencings.isEmpty()) {
      return fencings;
    }
    Resource machine = connection.container();
    if (machine != null) {
      List<Vertex> stops = OpenClaims.stopsOf(machine, underWay, graph);
      if (!stops.isEmpty()) {
        return stops;
      }
      if (machine.status().running().stream().noneMatch(Subjects::isReachable)) {
        return graph.of(machine).stream().filter(Vertex::isProbe).toList();
      }
    }
    return Stream.concat(
            graph.of(connection).stream().filter(one -> one.isOrder() && one.is("start")),
            underWay.entriesOf(connection.id()).stream()
                .filter(one -> one.call().is("start") && underWay.runs(one))
                .map(graph::await))
        .toList();
  }

  private static OpenClaims.Open doubt(Vertex activation, Node node) {
    Resource resource = requireNonNull(activation.resource());
    Claim claim =
        Claim.of(resource.nameOnNodes(), new NodeName(node.name()), Claim.Role.STARTED, "");
    return new OpenClaims.Open(claim, resource, node, false);
  }
}

package io.systole.scheduler.underway;

import io.systole.cib.graph.LedgerMarks;
import io.systole.cib.history.ClaimSection;
import io.systole.scheduler.Plan;
import io.systole.scheduler.state.ClusterState;
import io.systole.scheduler.state.Node;
import io.systole.scheduler.state.Options;
import io.systole.scheduler.state.Resource;
import io.systole.scheduler.state.ResourceStatus;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The stop of a machine would end the unmanaged resources in its guest. So such a machine is held,
 * unless a failure, a shutdown, a ticket or the quorum requires its stop.
 */
final class HeldGuests {
  private HeldGuests() {}

  /** The guests that have to be held, judged by a plan that has not held them. */
  static List<String> in(Plan plan) {
    ClusterState cluster = plan.cluster();
    List<Node> endangered =
        occupied(cluster)
            .filter(guest -> machine(guest).filter(one -> isToStop(plan, one)).isPresent())
            .toList();
    if (endangered.isEmpty()
        || !(cluster.quorate() || cluster.noQuorumPolicy() == Options.NoQuorumPolicy.IGNORE)) {
      return List.of();
    }
    GraphDraft graph = new GraphDraft(plan);
    Set<Vertex> required =
        Vertex.withInputs(graph.all().stream().filter(HeldGuests::isRequired).toList());
    return endangered.stream()
        .filter(guest ->
            graph.of(machine(guest).orElseThrow()).stream()
                .noneMatch(one -> one.is("stop") && required.contains(one)))
        .map(Node::name)
        .toList();
  }

  /** Whether it is the machine of a guest in which an unmanaged resource may run. */
  static boolean isOccupied(ClusterState cluster, Resource machine) {
    return occupied(cluster).anyMatch(guest -> machine(guest).equals(Optional.of(machine)));
  }

  /** A probe that finds nothing ends the reason for the hold. */
  static void replanAfterProbes(GraphDraft graph) {
    occupied(graph.plan().cluster())
        .filter(guest -> machine(guest).filter(one -> one.status().isHeld()).isPresent())
        .flatMap(guest -> graph.on(guest).stream())
        .filter(Vertex::isProbe)
        .forEach(probe -> probe.mark(LedgerMarks.REPLANS));
  }

  private static Stream<Node> occupied(ClusterState cluster) {
    if (cluster.nodes().stream().noneMatch(Node::isGuest)) {
      return Stream.empty();
    }
    Stream<Node> active =
        cluster.nodes().stream()
            .filter(node -> node.running().stream().anyMatch(one -> !one.status().managed()));
    return Stream.concat(active, claimed(cluster))
        .distinct()
        .filter(node -> node.isGuest() && !node.unclean() && !node.remoteRequiresReset());
  }

  /** A refresh and a new connection erase the history, but not the claims. */
  private static Stream<Node> claimed(ClusterState cluster) {
    Subjects subjects = new Subjects(cluster);
    return cluster.cib().child("status").stream()
        .flatMap(status -> ClaimSection.read(status).stream())
        .filter(claim ->
            subjects.named(claim.resource()).stream().anyMatch(one -> !one.status().managed()))
        .flatMap(claim -> Stream.ofNullable(cluster.node(claim.node().value())));
  }

  private static Optional<Resource> machine(Node guest) {
    return Optional.ofNullable(guest.connection()).map(Resource::container);
  }

  /** The stop may be blocked by a claim that only a probe in the held guest can end. */
  private static boolean isToStop(Plan plan, Resource machine) {
    return !machine.status().running().isEmpty()
        && plan.assignment().managed(machine)
        && !mustEnd(machine)
        && !Subjects.isPlanned(plan, machine, "migrate_from")
        && plan.ordered().actions().table().of(machine, "stop", 0).stream()
            .anyMatch(stop -> !plan.ordered().optional(stop));
  }

  private static boolean isRequired(Vertex vertex) {
    Resource resource = vertex.resource();
    return resource != null && (vertex.is("stop") || vertex.is("demote")) && mustEnd(resource);
  }

  private static boolean mustEnd(Resource resource) {
    ResourceStatus status = resource.status();
    return resource.isPrimitive()
        && (resource.orphan()
            || status.failed()
            || !status.mustStopOn().isEmpty()
            || resource.contents().stream()
                .anyMatch(one -> one.isConnection() && one.status().failed())
            || status.doubted()
            || status.lacksTicket()
            || status.running().stream()
                .anyMatch(
                    node -> node.isMember() && (node.shutdown() || !Subjects.isReachable(node))));
  }
}

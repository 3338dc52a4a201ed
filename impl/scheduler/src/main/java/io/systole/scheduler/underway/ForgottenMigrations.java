package io.systole.scheduler.underway;

import static com.google.common.collect.ImmutableSet.toImmutableSet;
import static java.util.Objects.requireNonNull;

import io.systole.cib.graph.LedgerMarks;
import io.systole.cib.history.Claim;
import io.systole.cib.history.ClaimSection;
import io.systole.cib.history.Intent;
import io.systole.cib.history.Sighting;
import io.systole.cib.history.StatusHistories;
import io.systole.kernel.OcfResult;
import io.systole.scheduler.state.ClusterState;
import io.systole.scheduler.state.Node;
import io.systole.scheduler.state.Options;
import io.systole.scheduler.state.Resource;
import io.systole.xml.Element;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A migration can outlast the ledger, if all cluster nodes restart and its source does not. An
 * empty probe of its target then counts only if it comes after the answer or the fencing of each
 * node that may be the source.
 *
 * <p>Nothing can be fenced without quorum, and a probe still has to find what must stop. So such a
 * probe runs at once. The ledger keeps its entry, and a plan with quorum repeats it.
 */
record ForgottenMigrations(UnderWay underWay, GraphDraft graph) {

  /** The kept probes that have found nothing, and are still to be repeated. */
  static Stream<Claim> unproven(UnderWay underWay) {
    return early(underWay)
        .filter(probe -> !probe.isOpen() && canFence(underWay.present()))
        .map(probe -> Claim.of(probe.call().resource(), probe.call().node(), Claim.Role.LEFT, ""));
  }

  /**
   * @param unheard the remote nodes that may hold anything
   */
  void order(UnheardNodes unheard) {
    List<Intent> early = early(underWay).toList();
    graph.keep(early, List.of());
    early.stream()
        .filter(Intent::isOpen)
        .forEach(one -> graph.await(one).mark(LedgerMarks.REPLANS));
    List<Resource> movable =
        graph.plan().cluster().resources().stream().filter(this::mayBeMigrating).toList();
    if (movable.isEmpty()) {
      return;
    }
    Element status = underWay.present().cib().child("status").orElse(Element.of("status"));
    List<Node> lost = withoutHistory(status);
    Set<Resource> machines = machines();
    List<Claim> claims = ClaimSection.read(status);
    List<Vertex> fencings = after("lost_nodes", lost.stream().flatMap(this::fencings));
    List<Vertex> answers =
        after("unheard_nodes", Stream.concat(fencings.stream(), unheard.answers(graph)));
    for (Resource resource : movable) {
      List<Vertex> probes = probes(resource, false);
      if (canFence(underWay.present())) {
        // The machine of a guest runs only on cluster nodes.
        List<Vertex> unknown = machines.contains(resource) ? fencings : answers;
        Vertex.hold(probes, Stream.concat(unknown.stream(), holders(resource, claims)).toList());
      } else if (!lost.isEmpty() || !unheard.isEmpty()) {
        graph.keep(List.of(), probes);
      }
    }
  }

  private static Stream<Intent> early(UnderWay underWay) {
    return underWay.entries().stream()
        .filter(one -> one.kept() && one.call().is("monitor") && !one.call().recurs())
        .filter(one -> underWay.isReachable(one.call().node()))
        .filter(one -> one.isOpen() ? underWay.runs(one) : isLastAndEmpty(underWay, one));
  }

  private static boolean isLastAndEmpty(UnderWay underWay, Intent probe) {
    Intent.Call call = probe.call();
    return Sighting.last(StatusHistories.of(underWay.present().cib(), call.resource(), call.node()))
        .filter(last -> last.isOf(probe.key()) && last.rc() == OcfResult.NOT_RUNNING)
        .isPresent();
  }

  private static boolean canFence(ClusterState cluster) {
    return cluster.quorate() || cluster.noQuorumPolicy() == Options.NoQuorumPolicy.IGNORE;
  }

  private boolean mayBeMigrating(Resource resource) {
    return resource.isPrimitive()
        && graph.of(resource).stream().anyMatch(Vertex::isProbe)
        && resource.allowsMigration()
        && resource.needsFencing()
        && !StatusHistories.agentOf(resource.xml()).isConnection()
        && !DistantProbes.runsElsewhere(resource, underWay);
  }

  /** The lost cluster nodes that have not joined since the status began. */
  private List<Node> withoutHistory(Element status) {
    Set<String> heard =
        status.children("node_state").stream()
            .filter(state -> state.child("lrm").isPresent())
            .map(state -> state.attribute("uname", ""))
            .collect(toImmutableSet());
    return graph.plan().cluster().nodes().stream()
        .filter(node -> node.isMember() && node.unclean() && !heard.contains(node.name()))
        .toList();
  }

  /** One vertex in the place of many, since each probe waits for all of them. */
  private List<Vertex> after(String subject, Stream<Vertex> actions) {
    List<Vertex> all = actions.toList();
    return all.isEmpty() ? all : List.of(graph.point(subject, all));
  }

  private Set<Resource> machines() {
    return graph.plan().cluster().resources().stream()
        .flatMap(one -> Stream.ofNullable(one.container()))
        .collect(toImmutableSet());
  }

  /** A probe of a source waits in its executor until the migration has ended. */
  private Stream<Vertex> holders(Resource resource, List<Claim> claims) {
    return Stream.concat(
        probes(resource, true).stream(),
        claims.stream()
            .filter(claim -> claim.resource().equals(resource.nameOnNodes()))
            .flatMap(claim -> Stream.ofNullable(graph.plan().cluster().node(claim.node().value())))
            .flatMap(this::fencings));
  }

  /** The probes on the nodes whose executors report a claim, or on the other nodes. */
  private List<Vertex> probes(Resource resource, boolean reported) {
    return graph.of(resource).stream()
        .filter(Vertex::isProbe)
        .filter(probe -> {
          Node node = underWay.present().node(requireNonNull(probe.node()).name());
          return reported == (node != null && node.claims(resource));
        })
        .toList();
  }

  private Stream<Vertex> fencings(Node node) {
    return graph.on(node).stream().filter(Vertex::isFencing);
  }
}

package io.systole.admin.rehearse;

import com.google.common.collect.ImmutableList;
import io.systole.admin.cib.CibFragments;
import io.systole.admin.failover.EngineQuorumAndTimeouts;
import io.systole.admin.failover.ExpectedDurations;
import io.systole.cib.edit.CibEdit;
import io.systole.cib.history.RunningOperations;
import io.systole.cib.upgrade.InMemoryCibUpgrade;
import io.systole.scheduler.simulate.InjectedChanges;
import io.systole.scheduler.simulate.NodeStateXmlValues;
import io.systole.scheduler.simulate.SimulatedChangeDescription;
import io.systole.scheduler.simulate.SimulationUntilStable;
import io.systole.scheduler.state.ClusterState;
import io.systole.scheduler.state.Node;
import io.systole.scheduler.state.Origin;
import io.systole.xml.Element;
import java.util.List;

/** The starting point for simulated failures: a cluster that has finished all its plans. */
final class SettledCluster {
  private final ExpectedDurations timing;
  private final SimulationUntilStable settled;

  /**
   * Simulates the cluster until it has nothing left to do. If no node is online in the CIB, all
   * nodes are first brought up and all tickets are granted.
   */
  SettledCluster(Element cib, long now) {
    this(cib, now, true);
  }

  private SettledCluster(Element cib, long now, boolean settle) {
    ClusterState given = read(cib, now);
    boolean cold = given.nodes().stream().noneMatch(Node::online);
    InjectedChanges up =
        new InjectedChanges(
            cold ? "1" : "",
            "",
            given.nodes().stream()
                .filter(node -> node.isMember() && (cold || node.unseen()))
                .map(node -> new InjectedChanges.NodeChange(NodeStateXmlValues.UP, node.name()))
                .collect(ImmutableList.toImmutableList()),
            cib.descendants()
                .filter(element -> cold && element.is("rsc_ticket"))
                .map(ticket ->
                    new SimulatedChangeDescription.OfTicket(
                        SimulatedChangeDescription.TicketChange.GRANT,
                        ticket.attribute("ticket", "")))
                .collect(ImmutableList.toImmutableList()),
            ImmutableList.of());
    timing = new ExpectedDurations(given);
    ClusterState begun = withPromotionScores(SimulationUntilStable.inject(given, up));
    settled =
        settle
            ? SimulationUntilStable.from(
                begun, new FailureSimulation(this, given, EngineQuorumAndTimeouts.USUAL))
            : new SimulationUntilStable(begun, ImmutableList.of(), true);
  }

  private SettledCluster(ClusterState given) {
    timing = new ExpectedDurations(given);
    settled = new SimulationUntilStable(given, ImmutableList.of(), true);
  }

  /** Takes the cluster exactly as the CIB shows it, without simulating pending actions first. */
  static SettledCluster asItIs(Element cib, long now) {
    return new SettledCluster(read(cib, now));
  }

  /**
   * Reads a CIB and drops its running operations, because they would never end in a simulation. The
   * scheduler then plans these operations again.
   */
  private static ClusterState read(Element cib, long now) {
    return ClusterState.read(
        RunningOperations.removed(InMemoryCibUpgrade.of(cib)), now, Origin.LIVE);
  }

  SettledCluster with(Element changed) {
    return new SettledCluster(changed, cluster().now(), false);
  }

  List<String> absent() {
    return cluster().nodes().stream()
        .filter(node -> node.isMember() && !node.online())
        .map(Node::name)
        .toList();
  }

  /** This cluster with its offline nodes back online, before any resource has moved. */
  SettledCluster complete() {
    ImmutableList<InjectedChanges.NodeChange> up =
        absent().stream()
            .map(name -> new InjectedChanges.NodeChange(NodeStateXmlValues.UP, name))
            .collect(ImmutableList.toImmutableList());
    return with(
        SimulationUntilStable.inject(
                cluster(), new InjectedChanges("1", "", up, ImmutableList.of(), ImmutableList.of()))
            .cib());
  }

  ClusterState cluster() {
    return settled.cluster();
  }

  boolean isAtRest() {
    return settled.atRest();
  }

  ExpectedDurations timing() {
    return timing;
  }

  /** Simulates failures in sequence, each after the cluster has reacted to the previous one. */
  FailureSimulation.Result play(List<Failure> failures) {
    FailureSimulation trial = new FailureSimulation(this, cluster(), EngineQuorumAndTimeouts.USUAL);
    failures.subList(0, failures.size() - 1).forEach(trial::inject);
    return trial.inject(failures.getLast());
  }

  /** Sets the promotion scores that agents normally set. The simulation needs them to promote. */
  private static ClusterState withPromotionScores(ClusterState cluster) {
    Element cib = cluster.cib();
    List<String> names =
        cluster.resources().stream()
            .filter(resource -> resource.isPrimitive() && resource.top().promotable())
            .map(resource -> "master-" + resource.configId())
            .distinct()
            .toList();
    for (Element node : CibFragments.nodes(cib).toList()) {
      Node known = cluster.node(node.attribute("uname", ""));
      for (String name : names) {
        if (known != null && known.running().isEmpty() && known.attribute(name).isEmpty()) {
          cib =
              Remedy.edited(
                      cib,
                      new CibEdit.Modify(
                          "nodes",
                          node.withChildren(
                              List.of(
                                  CibFragments.attribute(
                                      node.with("id", "nodes-" + node.id()),
                                      "instance_attributes",
                                      name,
                                      "1"))),
                          true))
                  .orElse(cib);
        }
      }
    }
    return ClusterState.read(cib, cluster.now(), cluster.origin());
  }
}

package io.systole.scheduler.ordering;

import static com.google.common.collect.ImmutableSet.toImmutableSet;
import static java.util.Objects.requireNonNull;

import io.systole.cib.NodeState;
import io.systole.cib.history.LedgerEntry;
import io.systole.cib.history.StatusHistories;
import io.systole.scheduler.actions.Action;
import io.systole.scheduler.state.Node;
import io.systole.scheduler.state.Resource;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Orders probes in case a migration runs that the ledger has forgotten. That happens if all cluster
 * nodes restart, and the migration's source does not. A probe that finds nothing on the target then
 * proves nothing until each possible source has answered or is fenced.
 *
 * <p>Without quorum nothing can be fenced, but probes must still find the resources to stop. Such a
 * probe runs at once. The ledger keeps its entry, and a plan with quorum repeats the probe.
 */
record ForgottenMigrations(LiveActions agenda) {

  /**
   * @param unheard the remote nodes that may hold anything
   */
  void order(UnconnectedNodes unheard) {
    List<LedgerEntry> early = agenda.underWay.earlyProbes();
    agenda.ledger.keep(early, List.of());
    early.stream()
        .filter(LedgerEntry::isOpen)
        .map(agenda.ledger::begun)
        .forEach(agenda::replanAfter);
    List<Resource> movable =
        agenda.cluster.resources().stream().filter(this::mayBeMigrating).toList();
    if (movable.isEmpty()) {
      return;
    }
    List<Node> lost = withoutHistory();
    Set<Resource> machines = machines();
    List<Action> fencings = after("lost_nodes", lost.stream().flatMap(this::fencings));
    List<Action> answers =
        after("unheard_nodes", Stream.concat(fencings.stream(), unheard.answers()));
    for (Resource resource : movable) {
      if (agenda.underWay.canFence()) {
        // A guest's machine runs only on cluster nodes, so remote nodes need not answer for it.
        List<Action> unknown = machines.contains(resource) ? fencings : answers;
        agenda.hold(
            Stream.concat(unknown.stream(), holders(resource)).toList(), probes(resource, false));
      } else if (!lost.isEmpty() || !unheard.isEmpty()) {
        agenda.ledger.keep(List.of(), probes(resource, false).toList());
      }
    }
  }

  private boolean mayBeMigrating(Resource resource) {
    return resource.isPrimitive()
        && agenda.of(resource).anyMatch(Action::isProbe)
        && resource.allowsMigration()
        && resource.needsFencing()
        && !StatusHistories.agentOf(resource.xml()).isConnection()
        && !agenda.underWay.runsOnce(resource);
  }

  /** The lost cluster nodes that have not joined since the status began. */
  private List<Node> withoutHistory() {
    Set<String> heard =
        NodeState.all(agenda.underWay.present().cib()).stream()
            .filter(state -> state.element().child("lrm").isPresent())
            .map(NodeState::uname)
            .collect(toImmutableSet());
    return agenda.cluster.nodes().stream()
        .filter(node -> node.isMember() && node.unclean() && !heard.contains(node.name()))
        .toList();
  }

  /** One pseudo-action after all these actions, so that each probe needs only one link. */
  private List<Action> after(String subject, Stream<Action> actions) {
    List<Action> all = actions.toList();
    return all.isEmpty() ? all : List.of(agenda.ledger.point(subject, all));
  }

  private Set<Resource> machines() {
    return agenda.cluster.resources().stream()
        .flatMap(one -> Stream.ofNullable(one.container()))
        .collect(toImmutableSet());
  }

  /**
   * The probes and fencings on the nodes that have a claim on the resource. On a migration's
   * source, the executor delays the probe until the migration has ended.
   */
  private Stream<Action> holders(Resource resource) {
    return Stream.concat(
        probes(resource, true),
        agenda.underWay.claims().stream()
            .filter(claim -> claim.resource().equals(resource.nameOnNodes()))
            .flatMap(claim -> Stream.ofNullable(agenda.cluster.node(claim.node().value())))
            .flatMap(this::fencings));
  }

  /** The probes on nodes with a claim on the resource if {@code reported}, else on the rest. */
  private Stream<Action> probes(Resource resource, boolean reported) {
    return agenda
        .of(resource)
        .filter(Action::isProbe)
        .filter(probe -> {
          Node node = agenda.underWay.present().node(requireNonNull(probe.node()).name());
          return reported == (node != null && node.claims(resource));
        });
  }

  private Stream<Action> fencings(Node node) {
    return agenda.on(node).filter(Action::isFencing);
  }
}

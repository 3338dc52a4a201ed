package io.systole.scheduler.ordering;

import static com.google.common.collect.ImmutableSet.toImmutableSet;
import static java.util.Objects.requireNonNull;

import io.systole.cib.NodeState;
import io.systole.cib.history.LedgerEntry;
import io.systole.cib.history.ResourceHistoryElements;
import io.systole.scheduler.actions.Action;
import io.systole.scheduler.state.Node;
import io.systole.scheduler.state.Resource;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Protects probes against a running migration that the ledger does not know. For example, all
 * cluster nodes restart while a remote node is still sending a VM to another node. The VM could
 * arrive just after a probe has found nothing on the target. So the probe waits until each possible
 * source has been probed or fenced.
 *
 * <p>Without quorum no node can be fenced, but probes must still find the resources to stop. The
 * probe then runs at once, the ledger keeps its entry, and a plan with quorum repeats the probe.
 */
record UnrecordedMigrationGuard(LivePlanActions live) {

  void order(DisconnectedRemoteNodes unheard) {
    List<LedgerEntry> early = live.underWay.earlyProbes();
    live.ledger.keep(early, List.of());
    early.stream().filter(LedgerEntry::isOpen).map(live.ledger::begun).forEach(live::replanAfter);
    List<Resource> movable =
        live.cluster.resources().stream().filter(this::mayBeMigrating).toList();
    if (movable.isEmpty()) {
      return;
    }
    List<Node> lost = withoutHistory();
    Set<Resource> machines = machines();
    List<Action> fencings = after("lost_nodes", lost.stream().flatMap(this::fencings));
    List<Action> answers =
        after("unheard_nodes", Stream.concat(fencings.stream(), unheard.answers()));
    for (Resource resource : movable) {
      if (live.underWay.canFence()) {
        // A guest's VM is banned from remote nodes, so its probes wait only for lost cluster nodes.
        List<Action> unknown = machines.contains(resource) ? fencings : answers;
        live.hold(
            Stream.concat(unknown.stream(), holders(resource)).toList(), probes(resource, false));
      } else if (!lost.isEmpty() || !unheard.isEmpty()) {
        live.ledger.keep(List.of(), probes(resource, false).toList());
      }
    }
  }

  private boolean mayBeMigrating(Resource resource) {
    return resource.isPrimitive()
        && live.of(resource).anyMatch(Action::isProbe)
        && resource.allowsMigration()
        && resource.needsFencing()
        && !ResourceHistoryElements.agentOf(resource.xml()).isConnection()
        && !live.underWay.runsOnce(resource);
  }

  private List<Node> withoutHistory() {
    Set<String> heard =
        NodeState.all(live.underWay.present().cib()).stream()
            .filter(state -> state.element().child("lrm").isPresent())
            .map(NodeState::uname)
            .collect(toImmutableSet());
    return live.cluster.nodes().stream()
        .filter(node -> node.isMember() && node.unclean() && !heard.contains(node.name()))
        .toList();
  }

  /** Adds one pseudo-action after the given actions, so that each probe needs only one link. */
  private List<Action> after(String subject, Stream<Action> actions) {
    List<Action> all = actions.toList();
    return all.isEmpty() ? all : List.of(live.ledger.point(subject, all));
  }

  private Set<Resource> machines() {
    return live.cluster.resources().stream()
        .flatMap(one -> Stream.ofNullable(one.container()))
        .collect(toImmutableSet());
  }

  /**
   * The actions that prove that no migration of the resource still runs. These are the probes and
   * fencings of the nodes with a claim on it. An executor delays a probe until a migration has
   * ended.
   */
  private Stream<Action> holders(Resource resource) {
    return Stream.concat(
        probes(resource, true),
        live.underWay.claims().stream()
            .filter(claim -> claim.resource().equals(resource.nameOnNodes()))
            .flatMap(claim -> Stream.ofNullable(live.cluster.node(claim.node().value())))
            .flatMap(this::fencings));
  }

  /** The resource's probes on nodes with ({@code true}) or without a claim on the resource. */
  private Stream<Action> probes(Resource resource, boolean reported) {
    return live.of(resource)
        .filter(Action::isProbe)
        .filter(probe -> {
          Node node = live.underWay.present().node(requireNonNull(probe.node()).name());
          return reported == (node != null && node.claims(resource));
        });
  }

  private Stream<Action> fencings(Node node) {
    return live.on(node).filter(Action::isFencing);
  }
}

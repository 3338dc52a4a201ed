package io.systole.scheduler;

import io.systole.cib.history.ClaimSection;
import io.systole.kernel.Task;
import io.systole.scheduler.actions.Action;
import io.systole.scheduler.ordering.GraphInputSelector;
import io.systole.scheduler.ordering.OrderedActions;
import io.systole.scheduler.state.ClusterState;
import io.systole.scheduler.state.Node;
import io.systole.scheduler.state.Options;
import io.systole.scheduler.state.Resource;
import io.systole.scheduler.underway.LedgerNameResolver;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Keeps a guest running while it has unmanaged resources. Stopping the guest's virtual machine or
 * container would end those resources too. A failure, a shutdown, a ticket or a lost quorum can
 * still force the stop.
 */
final class GuestsWithUnmanagedResources {
  private GuestsWithUnmanagedResources() {}

  /** The names of the guests that must keep running, although the plan would stop them. */
  static List<String> in(Plan plan) {
    ClusterState cluster = plan.cluster();
    List<Node> endangered =
        Stream.concat(occupied(cluster), withBlockedStops(plan))
            .distinct()
            .filter(guest -> guest.machine().filter(one -> isToStop(plan, one)).isPresent())
            .toList();
    if (endangered.isEmpty()
        || !(cluster.quorate() || cluster.noQuorumPolicy() == Options.NoQuorumPolicy.IGNORE)) {
      return List.of();
    }
    GraphInputSelector inputs = plan.ordered().inputs();
    Set<Action> required =
        inputs.upTo(
            plan.ordered().all().stream()
                .filter(inputs::inGraph)
                .filter(GuestsWithUnmanagedResources::isRequired)
                .toList());
    return endangered.stream()
        .filter(guest ->
            required.stream()
                .noneMatch(
                    one -> one.is(Task.STOP) && one.resource() == guest.machine().orElseThrow()))
        .map(Node::name)
        .toList();
  }

  /** Whether {@code machine} runs a guest in which an unmanaged resource may be active. */
  static boolean isOccupied(ClusterState cluster, Resource machine) {
    return occupied(cluster).anyMatch(guest -> guest.machine().equals(Optional.of(machine)));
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
        .filter(GuestsWithUnmanagedResources::isHealthyGuest);
  }

  /**
   * The guests in which a resource must stop but cannot, for example because it has to wait for an
   * unmanaged resource on another node.
   */
  private static Stream<Node> withBlockedStops(Plan plan) {
    OrderedActions ordered = plan.ordered();
    return plan.cluster().nodes().stream()
        .filter(node -> isHealthyGuest(node) && node.online())
        .filter(guest ->
            guest.running().stream()
                .flatMap(one -> ordered.actions().table().of(one, Task.STOP, 0).stream())
                .anyMatch(stop ->
                    stop.node() == guest && !ordered.optional(stop) && !ordered.runnable(stop)));
  }

  private static boolean isHealthyGuest(Node node) {
    return node.isGuest() && !node.unclean() && !node.remoteRequiresReset();
  }

  /**
   * The nodes that may hold an unmanaged resource, according to the ledger's claims. Unlike the
   * history, claims outlast a refresh or reconnection.
   */
  private static Stream<Node> claimed(ClusterState cluster) {
    LedgerNameResolver subjects = new LedgerNameResolver(cluster);
    return cluster.cib().child("status").stream()
        .flatMap(status -> ClaimSection.read(status).stream())
        .filter(claim ->
            subjects.named(claim.resource()).stream().anyMatch(one -> !one.status().managed()))
        .flatMap(claim -> Stream.ofNullable(cluster.node(claim.node().value())));
  }

  /** Whether the plan wants to stop a guest's virtual machine. A blocked stop counts too. */
  private static boolean isToStop(Plan plan, Resource machine) {
    return !machine.status().running().isEmpty()
        && plan.assignment().managed(machine)
        && !LedgerNameResolver.mustEnd(machine)
        && !plan.ordered().isPlanned(machine, Task.MIGRATE_FROM)
        && plan.ordered().actions().table().of(machine, Task.STOP, 0).stream()
            .anyMatch(stop -> !plan.ordered().optional(stop));
  }

  private static boolean isRequired(Action action) {
    Resource resource = action.resource();
    return resource != null && action.takesDown() && LedgerNameResolver.mustEnd(resource);
  }
}

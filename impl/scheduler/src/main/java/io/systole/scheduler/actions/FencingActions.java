package io.systole.scheduler.actions;

import static io.systole.scheduler.preferences.OrderingRelation.ORDERED;
import static io.systole.scheduler.preferences.OrderingRelation.UNRUNNABLE_FIRST_BLOCKS;

import io.systole.cib.options.ClusterOption;
import io.systole.kernel.Task;
import io.systole.scheduler.state.Node;
import io.systole.scheduler.state.Resource;
import java.util.ArrayList;
import java.util.IntSummaryStatistics;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Adds the fencings of unclean nodes, and the shutdowns of nodes that have asked to leave. */
final class FencingActions {

  private final ActionsBuilder actions;
  private final Unfencing unfencing;
  private final FencingOrderings orderings;
  private final GuestFencing guests;

  FencingActions(ActionsBuilder actions) {
    this.actions = actions;
    this.unfencing = new Unfencing(actions);
    this.orderings = new FencingOrderings(actions);
    this.guests = new GuestFencing(actions, orderings);
  }

  void add() {
    boolean managed =
        actions.cluster.resources().stream()
            .anyMatch(r -> r.isPrimitive() && actions.assignment.managed(r));
    Action coordinator = null;
    List<Action> fencings = new ArrayList<>();
    List<Action> shutdowns = new ArrayList<>();
    for (Node node : actions.cluster.nodes()) {
      if (node.isGuest()) {
        if (managed && node.remoteRequiresReset() && actions.cluster.canFence(node)) {
          guests.add(node);
        }
        continue;
      }
      if (actions.conditions.unclean(node) && managed && actions.cluster.canFence(node)) {
        Action fencing = fence(node);
        coordinator = node.coordinator() ? fencing : coordinator;
        if (!node.coordinator()) {
          chain(fencings, fencing);
        }
      } else if (node.isMember()
          && actions.conditions.online(node)
          && actions.conditions.shutdown(node)) {
        Action shutdown = shutDown(node);
        coordinator = node.coordinator() ? shutdown : coordinator;
        if (!node.coordinator()) {
          shutdowns.add(shutdown);
        }
      }
    }
    if (coordinator != null) {
      last(coordinator, fencings, shutdowns);
    }
  }

  private boolean concurrent() {
    return actions.cluster.options().is(ClusterOption.CONCURRENT_FENCING);
  }

  private void chain(List<Action> fencings, Action fencing) {
    if (!concurrent() && !fencings.isEmpty()) {
      order(fencings.getLast(), fencing);
    }
    fencings.add(fencing);
  }

  /** The DC is fenced or shut down last, which avoids repeated elections. */
  private void last(Action coordinator, List<Action> fencings, List<Action> shutdowns) {
    if (coordinator.is(Task.SHUTDOWN)) {
      shutdowns.forEach(s -> order(s, coordinator));
    }
    if (concurrent()) {
      fencings.forEach(f -> order(f, coordinator));
    } else if (!fencings.isEmpty()) {
      order(fencings.getLast(), coordinator);
    }
  }

  private void order(Action first, Action then) {
    actions.order(Ordering.End.only(first), Ordering.End.only(then), ORDERED);
  }

  private Action fence(Node node) {
    Action fencing =
        unfencing.fence(node, staysOff(node) ? "off" : actions.cluster.options().fencingAction());
    fencing.optional = false;
    Node.FenceReason reason = actions.conditions.fenceReason(node);
    if (!node.fenceReasons().isEmpty() || !node.running().isEmpty()) {
      // Sets only where the fencing is listed in the graph's XML, which sorts by descending place.
      // So these fencings come last: those of remote nodes, then those of cluster nodes.
      int all = actions.cluster.nodes().size();
      fencing.place = node.index() - (node.isMember() ? 2 * all : all);
    }
    fencing.reason = new ActionReason.Described(reason == null ? "node is unclean" : reason.text());
    addDelay(node, fencing);
    orderings.add(node, fencing);
    return fencing;
  }

  /**
   * Whether to switch off a repeatedly fenced node instead of rebooting it. After a reboot, the
   * node's probes might fail. A failed probe counts as "active", so a resource that runs well
   * elsewhere would seem to run twice. The cluster would then stop the healthy copy too.
   */
  private boolean staysOff(Node node) {
    return node.held()
        && node.online()
        && actions.cluster.nodes().stream()
            .anyMatch(
                other -> other.isMember() && !other.held() && actions.conditions.available(other));
  }

  private void addDelay(Node node, Action fencing) {
    long delay = actions.cluster.options().millis(ClusterOption.PRIORITY_FENCING_DELAY) / 1000;
    Node.FenceReason reason = actions.conditions.fenceReason(node);
    if (delay == 0 || reason == null || !reason.delayed()) {
      return;
    }
    List<Node> members = actions.cluster.nodes().stream().filter(Node::isMember).toList();
    IntSummaryStatistics priorities = members.stream().mapToInt(Node::priority).summaryStatistics();
    // When two nodes try to fence each other, the delay lets the more important node win. If most
    // nodes are online, the target is in a minority and cannot fence, so no delay is needed.
    boolean race = 2 * members.stream().filter(Node::online).count() <= members.size();
    boolean important =
        node.priority() == priorities.getMax() && priorities.getMin() < priorities.getMax();
    fencing.addMeta("priority-fencing-delay", Long.toString(race && important ? delay : 0));
  }

  private Action shutDown(Node node) {
    Action shutdown =
        actions.action(Action.Name.point(Task.SHUTDOWN, "do_shutdown-" + node.name()), node, false);
    for (Action stop : actions.table.stopsOn(node)) {
      Resource resource = stop.resource;
      if (resource == null || !mustStop(resource, node)) {
        continue;
      }
      stop.optional = false;
      actions.order(
          Ordering.End.only(stop), Ordering.End.only(shutdown), ORDERED, UNRUNNABLE_FIRST_BLOCKS);
    }
    shutdown.addMeta("op_no_wait", "true");
    return shutdown;
  }

  private boolean mustStop(Resource resource, @Nullable Node node) {
    boolean maintained = resource.status().maintenance() || (node != null && node.maintenance());
    boolean handled = actions.assignment.managed(resource) || resource.status().blocked();
    return !maintained && handled;
  }
}

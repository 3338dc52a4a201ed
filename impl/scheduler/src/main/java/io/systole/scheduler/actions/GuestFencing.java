package io.systole.scheduler.actions;

import static io.systole.scheduler.preferences.OrderingRelation.FIRST_IMPLIES_THEN;
import static io.systole.scheduler.preferences.OrderingRelation.ORDERED;
import static io.systole.scheduler.preferences.OrderingRelation.UNRUNNABLE_FIRST_BLOCKS;

import io.systole.kernel.Task;
import io.systole.scheduler.state.Node;
import io.systole.scheduler.state.Resource;
import org.jspecify.annotations.Nullable;

/**
 * A guest node is fenced by the stop of its container. The fencing is only a pseudo-action, after
 * which nothing runs in the guest.
 */
final class GuestFencing {

  private final ActionsBuilder actions;
  private final FencingOrderings orderings;

  GuestFencing(ActionsBuilder actions, FencingOrderings orderings) {
    this.actions = actions;
    this.orderings = orderings;
  }

  void add(Node guest) {
    Resource connection = guest.connection();
    Resource container = connection == null ? null : connection.container();
    boolean returns =
        container != null && actions.table.first(container, Task.START, 0, null) != null;
    Action fencing = new Unfencing(actions).fence(guest, returns ? "reboot" : "off");
    fencing.optional = false;
    fencing.reason = new ActionReason.Described("guest is unclean");
    fencing.pseudo = true;
    fencing.runnable = true;
    Action stop = container == null ? null : actions.table.first(container, Task.STOP, 0, null);
    if (stop != null) {
      // The container's stop ends everything in the guest, so the fencing waits for that stop.
      follow(fencedWith(stop), fencing);
      if (container != null && actions.cluster.isForLivePlan()) {
        // If the container runs on several nodes, the guest could be in any copy. Await all stops.
        actions.table.of(container, Task.STOP, 0).stream()
            .filter(other -> other != stop && container.status().running().contains(other.node))
            .forEach(other -> follow(fencedWith(other), fencing));
      }
    } else {
      Action close =
          connection == null ? null : actions.table.first(connection, Task.STOP, 0, null);
      if (close != null) {
        actions.order(Ordering.End.only(close), Ordering.End.only(fencing), ORDERED);
      }
    }
    if (container != null && stop == null && actions.cluster.isForLivePlan()) {
      // Wait for the container's probes: after a refresh it may only seem to be stopped.
      for (Action probe : actions.table.of(container, Task.MONITOR, 0)) {
        actions.order(Ordering.End.only(probe), Ordering.End.only(fencing), ORDERED);
      }
    }
    if (container != null && actions.cluster.isForLivePlan()) {
      // The fencing erases the guest's history, which would count again once the container runs.
      for (Action start : actions.table.of(container, Task.START, 0)) {
        actions.order(Ordering.End.only(fencing), Ordering.End.only(start), ORDERED);
      }
    }
    orderings.add(guest, fencing);
  }

  private Action fencedWith(Action stop) {
    Node host = stop.node;
    @Nullable Action fencing = stop.pseudo && host != null ? fencing(host) : null;
    return fencing == null ? stop : fencing;
  }

  private @Nullable Action fencing(Node host) {
    String how = actions.cluster.options().fencingAction();
    return actions.table.fencing(host, how);
  }

  private void follow(Action first, Action fencing) {
    actions.order(
        Ordering.End.only(first),
        Ordering.End.only(fencing),
        UNRUNNABLE_FIRST_BLOCKS,
        FIRST_IMPLIES_THEN);
  }
}

package io.systole.scheduler.actions;

import static io.systole.scheduler.preferences.OrderingRelation.ORDERED;

import io.systole.kernel.Task;
import io.systole.scheduler.state.Node;
import io.systole.scheduler.state.Resource;
import io.systole.scheduler.state.Role;

/** Decides whether to probe on a guest. A stopped guest runs nothing, so needs no probes. */
final class GuestProbes {

  private final ActionsBuilder actions;

  GuestProbes(ActionsBuilder actions) {
    this.actions = actions;
  }

  /**
   * Whether the resource has to be probed on the node. A guest whose container will stop is not
   * probed: the resource's start waits for the container's stop instead.
   */
  boolean needed(Resource resource, Node node) {
    Resource connection = node.isGuest() ? node.connection() : null;
    Resource container = connection == null ? null : connection.container();
    if (container == null) {
      return true;
    }
    if (actions.role(container) == Role.STOPPED) {
      awaitProbe(container, resource);
      return false;
    }
    if (stops(container, node)) {
      // In a live plan, no start waits for the stop of a guest that was deleted from the CIB. The
      // guest's bans were deleted too, so any resource seems able to run there, and all starts
      // would wait. The ledger's claims show which resources really are in the guest.
      if (!(container.orphan() && actions.cluster.isForLivePlan())) {
        actions.order(container, Task.STOP, resource.top(), Task.START, Ordering.bits(ORDERED));
      }

      return false;
    }
    return true;
  }

  private void awaitProbe(Resource container, Resource resource) {
    Node host = actions.assignment.node(container);
    if (host != null && !container.status().knownOn(host)) {
      actions.order(container, Task.MONITOR, resource.top(), Task.START, Ordering.bits(ORDERED));
    }
  }

  private boolean stops(Resource container, Node guest) {
    Node next = actions.assignment.node(container);
    return guest.remoteRequiresReset()
        || actions.conditions.unclean(guest)
        || container.status().failed()
        || actions.nextRole(container) == Role.STOPPED
        || (next != null && !container.status().running().contains(next));
  }
}

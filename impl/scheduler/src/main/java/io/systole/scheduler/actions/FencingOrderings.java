package io.systole.scheduler.actions;

import static io.systole.scheduler.preferences.OrderingRelation.GUEST_ALLOWED;
import static io.systole.scheduler.preferences.OrderingRelation.ORDERED;
import static io.systole.scheduler.preferences.OrderingRelation.UNRUNNABLE_FIRST_BLOCKS;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Streams;
import io.systole.kernel.Task;
import io.systole.scheduler.preferences.Preferences;
import io.systole.scheduler.state.Node;
import io.systole.scheduler.state.Resource;
import java.util.stream.Stream;

/** Orders the starts and stops of resources relative to the fencing of a node. */
final class FencingOrderings {

  /** The tasks that bring a resource up on a node. A migration does so on its target. */
  private static final ImmutableList<Task> ACTIVATIONS =
      ImmutableList.of(Task.START, Task.PROMOTE, Task.MIGRATE_TO, Task.MIGRATE_FROM);

  private final ActionsBuilder actions;
  private final NotifyPseudoActions notifications;

  FencingOrderings(ActionsBuilder actions) {
    this.actions = actions;
    this.notifications = new NotifyPseudoActions(actions);
  }

  void add(Node node, Action fencing) {
    Resource connection = node.isRemote() ? node.connection() : null;
    if (connection != null && connection.reconnectMillis() > 0) {
      // The cluster retries a failed connection once the connection's fail count is cleared. That
      // retry must wait until the remote node is fenced.
      for (Action clear : actions.table.of(connection, Task.CLEAR_FAIL_COUNT, 0)) {
        orderDirectly(fencing, clear, Ordering.bits(ORDERED));
      }
    }
    for (Resource resource : actions.cluster.resources()) {
      if (resource.isPrimitive() && actions.assignment.managed(resource)) {
        orderStarts(resource, node, fencing);
        orderStops(resource, node, fencing);
      }
    }
  }

  private void orderStarts(Resource resource, Node node, Action fencing) {
    if (resource.requires() == Resource.Requires.NOTHING) {
      return;
    }
    for (Task task : ACTIVATIONS) {
      if (task == Task.MIGRATE_FROM && !actions.table.of(resource, Task.MIGRATE_TO, 0).isEmpty()) {
        continue; // It follows the first half, which waits.
      }
      for (Action action : actions.table.of(resource, task, 0)) {
        if (action.node != node && isApart(resource, node)) {
          continue;
        }
        switch (action.needs) {
          case NOTHING -> {
            // An action that requires neither quorum nor fencing can run before the node is fenced.
          }
          case FENCING, UNFENCING -> orderDirectly(fencing, action, Ordering.bits(ORDERED));
          case QUORUM -> {
            boolean mayBeThere =
                task == Task.START
                    && actions.assignment.scores(resource).has(node.index())
                    && !known(resource, node);
            if (mayBeThere) {
              orderDirectly(fencing, action, Ordering.bits(ORDERED, UNRUNNABLE_FIRST_BLOCKS));
            }
          }
        }
      }
    }
  }

  /**
   * Whether a resource has nothing to do with a guest, and so can start during the guest's fencing.
   * That fencing stops a virtual machine, and may take minutes. Only live plans make this
   * exception.
   */
  private boolean isApart(Resource resource, Node guest) {
    if (!guest.isGuest() || guest.machine().isEmpty() || !actions.cluster.isForLivePlan()) {
      return false;
    }
    boolean known =
        guest.isReplica()
            || resource.isConnection()
            || resource.top().status().knownOn(guest)
            || actions.preferences.discovery().mode(resource, guest) == Preferences.Discovery.NEVER;
    return known
        && Streams.concat(
                Stream.ofNullable(guest.connection()),
                guest.machine().stream(),
                guest.running().stream())
            .noneMatch(there -> there.isWithin(resource.outermost()));
  }

  private static boolean known(Resource resource, Node node) {
    if (resource.status().knownOn(node)) {
      return true;
    }
    Resource parent = resource.parent();
    return parent != null && parent.isClone() && !parent.unique() && parent.status().knownOn(node);
  }

  private void orderDirectly(Action first, Action then, int flags) {
    actions.orderings.add(new Ordering(Ordering.End.only(first), Ordering.End.only(then), flags));
  }

  private void orderStops(Resource resource, Node node, Action fencing) {
    boolean implied = resource.needsFencing() || node.isGuest();
    // A resource in a bundle's container needs no ordering of its own after the fencing. Its stop
    // is part of the enclosing resource's stop, which waits for the fencing (see below).
    boolean direct = implied && !node.isReplica();
    Resource top = resource.top();
    Action topStop = actions.table.first(top, Task.STOP, 0, null);
    for (Action stop : actions.table.of(resource, Task.STOP, 0)) {
      if (stop.node != node) {
        continue;
      }
      // The node to be fenced can't run this stop. Its fencing ends the resource instead.
      stop.pseudo = true;
      stop.runnable = true;
      notifications.addFenced(resource, stop, fencing);
      if (implied) {
        if (direct) {
          orderDirectly(fencing, stop, Ordering.bits(GUEST_ALLOWED));
        }
        if (topStop != null && top != resource) {
          orderDirectly(fencing, topStop, Ordering.bits(GUEST_ALLOWED));
        }
      }
    }
    for (Action demote : actions.table.of(resource, Task.DEMOTE, 0)) {
      boolean lost = !actions.conditions.clean(node) || resource.status().failed();
      if (demote.node != node || !lost) {
        continue;
      }
      demote.pseudo = true;
      demote.runnable = true;
      if (direct) {
        orderDirectly(fencing, demote, Ordering.bits(GUEST_ALLOWED));
      }
    }
  }
}

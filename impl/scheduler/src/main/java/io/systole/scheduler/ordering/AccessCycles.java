package io.systole.scheduler.ordering;

import io.systole.kernel.Task;
import io.systole.scheduler.actions.Action;
import io.systole.scheduler.actions.ActionTable;
import io.systole.scheduler.state.Node;
import io.systole.scheduler.state.Resource;
import java.util.ArrayDeque;
import java.util.BitSet;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * Breaks cycles around an action that gives access to a node: the start of its connection, or its
 * unfencing. Two kinds of waits are only precautions: an action waits for a probe on that node, or
 * the stop of a resource that moves there waits for the access. These waits are dropped if the
 * access itself depends on them, as if the node were unreachable.
 */
final class AccessCycles {

  private final OrderedActions ordered;
  private final Inputs inputs;
  private final Set<Link> dropped = new LinkedHashSet<>();

  AccessCycles(OrderedActions ordered, Inputs inputs) {
    this.ordered = ordered;
    this.inputs = inputs;
  }

  /** Returns the links that must be dropped to break the cycles. */
  Set<Link> find() {
    ActionTable table = ordered.actions().table();
    for (Node node : ordered.actions().cluster().nodes()) {
      Resource connection = node.connection();
      if (connection != null) {
        table.of(connection, Task.START, 0).forEach(start -> free(start, node));
      }
      Action unfencing = table.fencing(node, "on");
      if (unfencing != null) {
        free(unfencing, node);
      }
    }
    return dropped;
  }

  /** Drops the precautionary links among all links for which {@code access} waits. */
  private void free(Action access, Node node) {
    if (!inputs.inGraph(access)) {
      return;
    }
    BitSet seen = new BitSet();
    Deque<Action> open = new ArrayDeque<>(List.of(access));
    while (!open.isEmpty()) {
      for (Link link : ordered.before(open.pop())) {
        Action first = link.first();
        if (dropped.contains(link) || !inputs.awaited(link)) {
          continue;
        }
        if (isPrecaution(link, access, node)) {
          dropped.add(link);
        } else if (!seen.get(first.index())) {
          seen.set(first.index());
          open.push(first);
        }
      }
    }
  }

  private static boolean isPrecaution(Link link, Action access, Node node) {
    Action first = link.first();
    if (first == access) {
      return Inputs.isMerelyOrdered(link) && link.then().is(Task.STOP);
    }
    // Keep a start's wait for a probe on a cluster node, since that node is reachable.
    return first.is(Task.MONITOR)
        && first.interval() == 0
        && first.node() == node
        && !(node.isMember() && link.then().is(Task.START));
  }
}

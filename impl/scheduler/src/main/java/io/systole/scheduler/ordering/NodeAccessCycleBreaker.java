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
 * Breaks cycles around an action that gives access to a node: the start of the node's connection,
 * or its unfencing. Two waits are only precautions: the wait for a probe on the node, and the wait
 * of a moving resource's stop for the access action. If the access action depends on such a wait,
 * the wait is dropped, as if the node were unreachable.
 */
final class NodeAccessCycleBreaker {

  private final OrderedActions ordered;
  private final GraphInputSelector inputs;
  private final Set<ActionLink> dropped = new LinkedHashSet<>();

  NodeAccessCycleBreaker(OrderedActions ordered, GraphInputSelector inputs) {
    this.ordered = ordered;
    this.inputs = inputs;
  }

  Set<ActionLink> find() {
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

  /** Drops each wait that is only a precaution, if {@code access} depends on that wait. */
  private void free(Action access, Node node) {
    if (!inputs.inGraph(access)) {
      return;
    }
    BitSet seen = new BitSet();
    Deque<Action> open = new ArrayDeque<>(List.of(access));
    while (!open.isEmpty()) {
      for (ActionLink link : ordered.before(open.pop())) {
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

  private static boolean isPrecaution(ActionLink link, Action access, Node node) {
    Action first = link.first();
    if (first == access) {
      return GraphInputSelector.isMerelyOrdered(link) && link.then().is(Task.STOP);
    }
    // Keep a start's wait for a probe on a cluster node, since that node is reachable.
    return first.is(Task.MONITOR)
        && first.interval() == 0
        && first.node() == node
        && !(node.isMember() && link.then().is(Task.START));
  }
}

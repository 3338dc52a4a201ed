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
 * Breaks cycles around an action that makes a node usable: its connection's start, or its
 * unfencing. This class may drop two kinds of links, which are only precautions. One kind makes
 * actions wait for the node's probes. The other delays a moving resource's stop until the new node
 * is usable.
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

  /** Drops the precautionary orderings that delay the action which makes the node usable. */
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
    // A cluster node can be probed without a connection, so starts still wait for its probes.
    return first.is(Task.MONITOR)
        && first.interval() == 0
        && first.node() == node
        && !(node.isMember() && link.then().is(Task.START));
  }
}

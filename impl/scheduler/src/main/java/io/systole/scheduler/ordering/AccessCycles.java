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
 * Lets an action begin that gives access to a node: the start of its connection, or its unfencing.
 * Two kinds of waiting for it are precautions: others wait for a probe on that node, and what moves
 * there runs on until the node is reached. What the action itself waits for does without them, as
 * it does if the node is unreachable.
 */
final class AccessCycles {

  private final OrderedActions ordered;
  private final Inputs inputs;
  private final Set<Link> dropped = new LinkedHashSet<>();

  AccessCycles(OrderedActions ordered, Inputs inputs) {
    this.ordered = ordered;
    this.inputs = inputs;
  }

  /** The links that are not to be waited for. */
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

  /** Walks back through all that the access waits for. */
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
    // A member is within reach, so nothing starts while it may run there.
    return first.is(Task.MONITOR)
        && first.interval() == 0
        && first.node() == node
        && !(node.isMember() && link.then().is(Task.START));
  }
}

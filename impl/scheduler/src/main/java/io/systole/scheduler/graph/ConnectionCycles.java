package io.systole.scheduler.graph;

import io.systole.scheduler.actions.Action;
import io.systole.scheduler.actions.Order;
import io.systole.scheduler.ordering.Link;
import io.systole.scheduler.ordering.OrderedActions;
import io.systole.scheduler.preferences.Relation;
import io.systole.scheduler.state.Node;
import io.systole.scheduler.state.Resource;
import java.util.ArrayDeque;
import java.util.BitSet;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * Lets the connection to a remote or guest node start. Two kinds of waiting for it are precautions:
 * a start waits for a probe on that node, and what moves there runs on until the node is reached.
 * What the connection itself waits for does without them, as it does if the node is unreachable.
 */
final class ConnectionCycles {

  private static final int MERELY_ORDERED = Order.bits(Relation.ORDERED);

  private final OrderedActions ordered;
  private final Inputs inputs;
  private final Set<Link> dropped = new LinkedHashSet<>();

  ConnectionCycles(OrderedActions ordered, Inputs inputs) {
    this.ordered = ordered;
    this.inputs = inputs;
  }

  /** The links that are not to be waited for. */
  Set<Link> find() {
    for (Node node : ordered.actions().cluster().nodes()) {
      Resource connection = node.connection();
      if (connection != null) {
        ordered.actions().table().of(connection, "start", 0).stream()
            .filter(inputs::inGraph)
            .forEach(start -> free(start, node));
      }
    }
    return dropped;
  }

  /** Walks back through all that the start waits for. */
  private void free(Action start, Node node) {
    BitSet seen = new BitSet();
    Deque<Action> open = new ArrayDeque<>(List.of(start));
    while (!open.isEmpty()) {
      for (Link link : ordered.before(open.pop())) {
        Action first = link.first();
        if (dropped.contains(link) || !inputs.awaited(link)) {
          continue;
        }
        if (isPrecaution(link, start, node)) {
          dropped.add(link);
        } else if (!seen.get(first.index())) {
          seen.set(first.index());
          open.push(first);
        }
      }
    }
  }

  private static boolean isPrecaution(Link link, Action start, Node node) {
    Action first = link.first();
    return first == start
        ? link.flags() == MERELY_ORDERED && link.then().is("stop")
        : first.is("monitor") && first.interval() == 0 && first.node() == node;
  }
}

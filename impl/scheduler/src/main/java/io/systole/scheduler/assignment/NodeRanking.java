package io.systole.scheduler.assignment;

import io.systole.cib.values.Score;
import io.systole.scheduler.preferences.Scores;
import io.systole.scheduler.state.Node;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Sorts nodes, the best first. */
final class NodeRanking {

  /** A score bonus that ranks all usable nodes above the nodes that were fenced too often. */
  private static final int BEFORE_HELD = Score.INFINITY + 1;

  private final AssignmentBuilder assignment;
  private final boolean minimal;
  private final boolean balanced;

  NodeRanking(AssignmentBuilder assignment) {
    this.assignment = assignment;
    String strategy = assignment.cluster.options().placementStrategy();
    this.minimal = strategy.equals("minimal");
    this.balanced = strategy.equals("balanced");
  }

  List<Node> sorted(Scores scores, @Nullable Node active) {
    List<Node> nodes = new ArrayList<>();
    for (int i = 0; i < scores.size(); i++) {
      if (scores.has(i)) {
        nodes.add(assignment.node(i));
      }
    }
    nodes.sort((a, b) -> compare(scores, active, a, b));
    return nodes;
  }

  @Nullable Node best(Scores scores, @Nullable Node active) {
    Node best = null;
    int greatest = Integer.MIN_VALUE;
    for (int i = 0; i < scores.size(); i++) {
      // Skip the full comparison for nodes whose score is too low, which is most of them.
      if (scores.has(i) && scores.get(i) + BEFORE_HELD >= greatest) {
        Node node = assignment.node(i);
        if (best == null || compare(scores, active, node, best) < 0) {
          best = node;
          greatest = effective(scores, node);
        }
      }
    }
    return best;
  }

  private int compare(Scores scores, @Nullable Node active, Node a, Node b) {
    int order = Integer.compare(effective(scores, b), effective(scores, a));
    if (order != 0) {
      return order;
    }
    if (!minimal) {
      if (balanced) {
        // Prefer the current node to a node with more free capacity. Otherwise a move could change
        // which resource is assigned first, and two resources could trade nodes in every plan.
        if (assignment.cluster.isForLivePlan() && (a == active) != (b == active)) {
          return a == active ? -1 : 1;
        }
        order = assignment.capacity.compare(a, b);
        if (order != 0) {
          return order;
        }
      }
      order = Integer.compare(assignment.resourcesOn[a.index()], assignment.resourcesOn[b.index()]);
      if (order != 0) {
        return order;
      }
      if (active != null && (a == active) != (b == active)) {
        return a == active ? -1 : 1;
      }
    }
    // Names are compared as text, so node10 comes before node5.
    return a.name().compareTo(b.name());
  }

  private int effective(Scores scores, Node node) {
    int score = assignment.available(node) ? scores.get(node.index()) : -Score.INFINITY;
    return score >= 0 && !node.held() ? score + BEFORE_HELD : score;
  }
}

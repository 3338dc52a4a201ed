package io.systole.scheduler.assignment;

import io.systole.cib.values.Score;
import io.systole.scheduler.preferences.Scores;
import io.systole.scheduler.state.Node;
import io.systole.scheduler.state.Resource;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a resource off nodes that lack the capacity for it and its colocated resources (Pacemaker
 * Explained, "Utilization").
 */
final class UtilizationRule {

  private final AssignmentBuilder assignment;
  private final ColocatedResources companions;

  UtilizationRule(AssignmentBuilder assignment, Colocations colocations) {
    this.assignment = assignment;
    this.companions = new ColocatedResources(assignment, colocations);
  }

  /**
   * Bans the resource from nodes with too little free capacity.
   *
   * @return null if some node fits the resource together with its colocated resources. Otherwise
   *     the node with the most free capacity, which the caller prefers on equal scores
   */
  @Nullable Node banWhereTooSmall(Resource resource) {
    if (!assignment.capacity.counts()) {
      return null;
    }
    Scores table = assignment.scores(resource);
    List<Node> possible =
        assignment.cluster.nodes().stream().filter(n -> possible(table, n)).toList();
    // With only one possible node, skip the colocated resources: there may be thousands.
    Map<String, Integer> all =
        possible.size() > 1 ? companions.needs(resource) : assignment.capacity.needs(resource);
    boolean fits = possible.stream().anyMatch(node -> assignment.capacity.suffices(node, all));
    Map<String, Integer> required = fits ? all : assignment.capacity.needs(resource);
    for (Node node : possible) {
      if (!assignment.capacity.suffices(node, required)) {
        table.set(node.index(), -Score.INFINITY);
      }
    }
    return fits ? null : roomiest(possible, AssignmentBuilder.current(resource));
  }

  /** The node with most free capacity. The current node wins ties, to avoid needless moves. */
  private @Nullable Node roomiest(List<Node> nodes, @Nullable Node current) {
    Node roomiest = null;
    for (Node node : nodes) {
      int order = roomiest == null ? -1 : assignment.capacity.compare(node, roomiest);
      if (order < 0 || (order == 0 && node == current)) {
        roomiest = node;
      }
    }
    return roomiest;
  }

  private boolean possible(Scores table, Node node) {
    return table.has(node.index()) && table.get(node.index()) >= 0 && assignment.available(node);
  }
}

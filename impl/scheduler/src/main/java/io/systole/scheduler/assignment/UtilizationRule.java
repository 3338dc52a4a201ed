package io.systole.scheduler.assignment;

import io.systole.cib.values.Score;
import io.systole.scheduler.preferences.Scores;
import io.systole.scheduler.state.Node;
import io.systole.scheduler.state.Resource;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Keeps resources off nodes that lack what they, or all that must go with them, need (Pacemaker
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
   * Bans where there is too little. If no node has room for all that belong together, the one with
   * most room is returned, which should be taken if it is as good as any other.
   */
  @Nullable Node banWhereTooSmall(Resource resource) {
    if (!assignment.capacity.counts()) {
      return null;
    }
    Scores table = assignment.scores(resource);
    List<Node> possible =
        assignment.cluster.nodes().stream().filter(n -> possible(table, n)).toList();
    // Without a choice the companions do not matter, and there may be thousands.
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

  /** Among equal nodes the present one, so that nothing moves without a gain. */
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

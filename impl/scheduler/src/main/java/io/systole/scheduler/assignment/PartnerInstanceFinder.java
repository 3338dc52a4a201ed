package io.systole.scheduler.assignment;

import io.systole.cib.values.Score;
import io.systole.scheduler.state.Node;
import io.systole.scheduler.state.Resource;
import org.jspecify.annotations.Nullable;

/** Finds the instance of one clone that goes with an instance of another. */
final class PartnerInstanceFinder {

  private final AssignmentBuilder assignment;
  private final NodeRanking order;

  PartnerInstanceFinder(AssignmentBuilder assignment, NodeRanking order) {
    this.assignment = assignment;
    this.order = order;
  }

  @Nullable Resource compatible(Resource match, Resource clone) {
    Node node = assignment.location(match);
    if (node != null) {
      return on(node, clone);
    }
    for (Node candidate : order.sorted(assignment.scores(match), null)) {
      Resource found = on(candidate, clone);
      if (found != null) {
        return found;
      }
    }
    return null;
  }

  private @Nullable Resource on(Node there, Resource clone) {
    Node node = clone.isBundle() ? assignment.physicalNode(there) : there;
    for (Resource instance : assignment.children(clone)) {
      if (node != null && assignment.location(instance) == node && !blocked(instance)) {
        return instance;
      }
    }
    return null;
  }

  /** Whether the resource or any of its parts is blocked, so that no action may touch it. */
  static boolean blocked(Resource resource) {
    return resource.status().blocked()
        || resource.children().stream().anyMatch(PartnerInstanceFinder::blocked);
  }

  int assignedScore(Resource clone, Node node) {
    for (Resource instance : assignment.children(clone)) {
      if (assignment.location(instance) == node) {
        Resource part = instance;
        while (!part.children().isEmpty()) {
          part = part.children().getFirst();
        }
        if (assignment.managed(part)) {
          return assignment.scores(part).get(node.index());
        }
        // Ignore an unmanaged instance's score: the instance stays on its node anyway.
        return node.shutdown() ? -Score.INFINITY : 0;
      }
    }
    return 0;
  }
}

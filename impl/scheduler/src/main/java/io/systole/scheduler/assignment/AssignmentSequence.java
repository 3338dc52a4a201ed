package io.systole.scheduler.assignment;

import io.systole.cib.values.Score;
import io.systole.scheduler.preferences.Scores;
import io.systole.scheduler.state.Node;
import io.systole.scheduler.state.Resource;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Sorts resources for the assignment: those owed a start first, then by priority and scores. */
final class AssignmentSequence {

  private final AssignmentBuilder assignment;
  private final List<Node> nodes;
  private final ColocationScores colocationScores;
  private final Map<Resource, Scores> withPrimaries = new LinkedHashMap<>();
  private final Map<Resource, Boolean> owed = new LinkedHashMap<>();

  AssignmentSequence(
      AssignmentBuilder assignment, NodeRanking order, ColocationScores colocationScores) {
    this.assignment = assignment;
    this.colocationScores = colocationScores;
    Scores base = new Scores(assignment.cluster.nodes().size());
    assignment.cluster.nodes().forEach(n -> base.set(n.index(), n.score()));
    this.nodes = order.sorted(base, null);
  }

  List<Resource> sorted(List<Resource> resources) {
    List<Resource> list = new ArrayList<>(resources);
    list.sort(this::compare);
    return list;
  }

  private int compare(Resource a, Resource b) {
    // Resources that are owed a start come first. The plan that began their recovery found room for
    // them, and other resources must not take that room while they are stopped.
    int byDuty = Boolean.compare(isOwed(b), isOwed(a));
    if (byDuty != 0) {
      return byDuty;
    }
    int byPriority = Integer.compare(assignment.priority(b), assignment.priority(a));
    if (byPriority != 0) {
      return byPriority;
    }
    Scores left = withPrimaries.computeIfAbsent(a, colocationScores::withPrimaries);
    Scores right = withPrimaries.computeIfAbsent(b, colocationScores::withPrimaries);
    int byPlace = Integer.compare(current(b, right), current(a, left));
    if (byPlace != 0) {
      return byPlace;
    }
    for (Node node : nodes) {
      int byScore = Integer.compare(right.get(node.index()), left.get(node.index()));
      if (byScore != 0) {
        return byScore;
      }
    }
    return 0;
  }

  private boolean isOwed(Resource resource) {
    return owed.computeIfAbsent(
        resource, _ -> resource.primitives().anyMatch(assignment.preferences.duties()::isOwedMore));
  }

  private static int current(Resource resource, Scores scores) {
    Node current = AssignmentBuilder.current(resource);
    return current == null ? -Score.INFINITY : scores.get(current.index());
  }
}

package io.systole.scheduler.assignment;

import com.google.common.collect.Iterables;
import io.systole.cib.values.Score;
import io.systole.scheduler.preferences.Colocation;
import io.systole.scheduler.preferences.Scores;
import io.systole.scheduler.state.Node;
import io.systole.scheduler.state.Resource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Sorts a clone's instances by their precedence in the assignment, the highest first. */
final class InstanceRanking {

  private final AssignmentBuilder assignment;
  private final Colocations colocations;
  private final ColocationScores colocationScores;

  InstanceRanking(
      AssignmentBuilder assignment, Colocations colocations, ColocationScores colocationScores) {
    this.assignment = assignment;
    this.colocations = colocations;
    this.colocationScores = colocationScores;
  }

  void sort(Resource clone) {
    List<Resource> list = new ArrayList<>(assignment.children(clone));
    // Sort orphans last, since only the first clone-max instances get a node. Otherwise an orphan
    // could use up the slot of a failed unmanaged instance, which the cluster cannot stop.
    boolean live = assignment.cluster.isForLivePlan();
    list.sort(
        Comparator.<Resource, Boolean>comparing(one -> live && one.orphan())
            .thenComparing(this::compare));
    assignment.sorted[clone.index()] = list;
  }

  int compare(Resource a, Resource b) {
    List<Node> left = a.status().running();
    List<Node> right = b.status().running();
    if (!left.isEmpty() && !right.isEmpty() && left.size() != right.size()) {
      return Integer.compare(left.size(), right.size());
    }
    Node at = allowedPlace(a);
    Node bt = allowedPlace(b);
    boolean aAllowed = left.isEmpty() || at != null;
    boolean bAllowed = right.isEmpty() || bt != null;
    if (aAllowed != bAllowed) {
      return aAllowed ? -1 : 1;
    }
    int byPriority = Integer.compare(assignment.priority(b), assignment.priority(a));
    if (byPriority != 0) {
      return byPriority;
    }
    if (at == null || bt == null) {
      return at == bt ? byNumber(a, b) : (at == null ? 1 : -1);
    }
    return comparePlaced(a, at, b, bt);
  }

  private int comparePlaced(Resource a, Node at, Resource b, Node bt) {
    if (assignment.available(at) != assignment.available(bt)) {
      return assignment.available(at) ? -1 : 1;
    }
    boolean aTop = topAllows(a, at);
    boolean bTop = topAllows(b, bt);
    if (!aTop || !bTop) {
      return aTop == bTop ? byNumber(a, b) : (aTop ? -1 : 1);
    }
    int byCount = Integer.compare(count(a, at), count(b, bt));
    if (byCount != 0) {
      return byCount;
    }
    if (failed(a) != failed(b)) {
      return failed(a) ? 1 : -1;
    }
    int byWishes = compareWishes(a, at, b, bt);
    return byWishes != 0 ? byWishes : byNumber(a, b);
  }

  private static boolean failed(Resource resource) {
    return resource.status().failed()
        || Iterables.any(resource.children(), InstanceRanking::failed);
  }

  static int byNumber(Resource a, Resource b) {
    // Fall back to the id, since a bundle's containers have no instance numbers.
    int byNumber = Integer.compare(a.instance(), b.instance());
    return byNumber != 0 ? byNumber : a.id().compareTo(b.id());
  }

  private @Nullable Node allowedPlace(Resource instance) {
    if (instance.status().running().isEmpty()) {
      return null;
    }
    Node node = instance.status().running().get(0);
    Scores table = assignment.scores(instance);
    return table.has(node.index()) && table.get(node.index()) >= 0 ? node : null;
  }

  private boolean topAllows(Resource instance, Node node) {
    Resource parent = instance.parent();
    return parent == null || assignment.scores(parent).has(node.index());
  }

  private int count(Resource instance, Node node) {
    Resource parent = instance.parent();
    return parent == null ? 0 : assignment.instancesOn(parent)[node.index()];
  }

  private int compareWishes(Resource a, Node at, Resource b, Node bt) {
    Scores left = wished(a);
    Scores right = wished(b);
    if (left == null && right == null) {
      return 0;
    }
    int leftScore = left == null ? assignment.scores(a).get(at.index()) : left.get(at.index());
    int rightScore = right == null ? assignment.scores(b).get(bt.index()) : right.get(bt.index());
    return Integer.compare(rightScore, leftScore);
  }

  private @Nullable Scores wished(Resource instance) {
    Resource parent = instance.parent();
    if (parent == null) {
      return null;
    }
    List<Colocation> with = colocations.thisWith(parent);
    List<Colocation> of = colocations.withThis(parent);
    if (with.isEmpty() && of.isEmpty()) {
      return null;
    }
    Scores table = new Scores(assignment.cluster.nodes().size());
    for (Node node : assignment.cluster.nodes()) {
      if (!instance.status().running().isEmpty() && instance.status().running().get(0) == node) {
        table.set(node.index(), 0);
      }
    }
    for (Colocation colocation : with) {
      double factor = colocation.score() / (double) Score.INFINITY;
      table =
          colocationScores.addInfluence(
              colocation.primary(), table, colocation, factor, ColocationScores.Mode.DEPENDENTS);
    }
    for (Colocation colocation : of) {
      if (colocationScores.influences(colocation)) {
        double factor = colocation.score() / (double) Score.INFINITY;
        ColocationScores.Mode mode = new ColocationScores.Mode(false, true, false);
        table =
            colocationScores.addInfluence(colocation.dependent(), table, colocation, factor, mode);
      }
    }
    return table;
  }
}

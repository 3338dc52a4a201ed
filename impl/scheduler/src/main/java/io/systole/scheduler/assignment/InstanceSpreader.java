package io.systole.scheduler.assignment;

import io.systole.cib.values.Score;
import io.systole.scheduler.preferences.Duties;
import io.systole.scheduler.preferences.Scores;
import io.systole.scheduler.state.Node;
import io.systole.scheduler.state.Resource;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Spreads the instances of a clone or bundle, leaving those that run where they are. */
final class InstanceSpreader {

  private final AssignmentBuilder assignment;
  private final Assigner assigner;

  InstanceSpreader(AssignmentBuilder assignment, Assigner assigner) {
    this.assignment = assignment;
    this.assigner = assigner;
  }

  record Limit(int perNode, int left) {}

  void spread(Resource clone, Limit limit) {
    int total = limit.left;
    int perNode = limit.perNode;
    int[] counts = assignment.instancesOn(clone);
    int available = 0;
    for (Node node : assignment.cluster.nodes()) {
      counts[node.index()] = 0;
      boolean usable = assignment.scores(clone).has(node.index()) && assignment.available(node);
      boolean closed = node.held() && assignment.scores(clone).get(node.index()) < 0;
      available += usable && !closed ? 1 : 0;
    }
    int share = available == 0 ? 1 : Math.max(1, total / available);
    List<Resource> instances = List.copyOf(assignment.children(clone));
    int given = 0;
    // Unmanaged instances stay even beyond clone-max, so their slots are reserved first.
    Set<Resource> untouchable = new LinkedHashSet<>();
    if (clone.isClone() && !clone.unique()) {
      instances.stream().filter(this::isUntouchable).forEach(untouchable::add);
    }
    if (assignment.cluster.isForLivePlan()) {
      untouchable.forEach(one -> reserveNodes(one, instances));
    }
    for (Resource instance : instances) {
      if (given >= total) {
        break;
      }
      Node current = stayingPlace(clone, instance, share);
      if (assignment.provisional(instance)
          && current != null
          && stay(clone, instance, current, new Limit(perNode, total - given))) {
        given++;
        untouchable.remove(instance);
      }
    }
    for (Resource instance : instances) {
      if (!assignment.provisional(instance)) {
        continue;
      }
      // An unmanaged instance without a node would block the start of its clone. So a live plan
      // assigns each unmanaged instance, even beyond clone-max.
      boolean fits =
          untouchable.remove(instance)
              ? given < total || assignment.cluster.isForLivePlan()
              : given + untouchable.size() < total;
      if (!fits) {
        assignment.banEverywhere(instance);
      } else if (place(clone, instance, null, perNode) != null) {
        given++;
      }
    }
  }

  /**
   * Bans other instances from an unmanaged instance's nodes. A failed unmanaged instance is
   * assigned last, so another instance could otherwise take its node.
   */
  private void reserveNodes(Resource untouchable, List<Resource> instances) {
    for (Node node : untouchable.status().running()) {
      instances.stream()
          .filter(other -> other != untouchable && !other.status().running().contains(node))
          .forEach(other -> banTree(other, node.index()));
    }
  }

  private @Nullable Node stayingPlace(Resource clone, Resource instance, int share) {
    Duties duties = assignment.preferences.duties();
    if (duties.ends(instance) || duties.goal(instance).isPresent()) {
      return duties.goal(instance).orElse(null);
    }
    List<Node> running = instance.status().running();
    boolean stuck = assignment.cluster.isForLivePlan() && isUntouchable(instance);
    if (running.isEmpty() || !assignment.provisional(instance) || (failed(instance) && !stuck)) {
      return null;
    }
    Node node = running.get(0);
    boolean full =
        assignment.scores(clone).has(node.index())
            && assignment.instancesOn(clone)[node.index()] >= share;
    boolean unwanted =
        !assignment.scores(instance).has(node.index())
            || (assignment.scores(instance).get(node.index()) < 0
                && !mayBeReplaced(clone, instance, node));
    return full || unwanted || !assignment.available(node) ? null : node;
  }

  /**
   * Whether moving an anonymous instance away would only bring another instance to the same node.
   * That happens if the instance's score there is negative but finite, and the clone's score is not
   * negative. The caller then leaves the instance in place, or every plan would restart it.
   */
  private boolean mayBeReplaced(Resource clone, Resource instance, Node node) {
    return assignment.cluster.isForLivePlan()
        && instance.anonymousInstance()
        && assignment.scores(instance).get(node.index()) > -Score.INFINITY
        && assignment.scores(clone).has(node.index())
        && assignment.scores(clone).get(node.index()) >= 0;
  }

  private boolean isUntouchable(Resource part) {
    return part.isPrimitive()
        ? !assignment.managed(part) && !part.status().running().isEmpty()
        : part.children().stream().anyMatch(this::isUntouchable);
  }

  private static boolean failed(Resource resource) {
    return resource.status().failed();
  }

  /**
   * Tries to keep an instance on its current node. If the instance prefers another node, this
   * method reserves that node for another instance, and repeats the assignment. So a stopped
   * instance can fill the preferred node, and the running instance need not move.
   */
  private boolean stay(Resource clone, Resource instance, Node current, Limit limit) {
    int[] counts = assignment.instancesOn(clone);
    if (!assignment.scores(clone).has(current.index())) {
      return false;
    }
    List<Resource> parts = parts(instance);
    List<Scores> before = new ArrayList<>();
    parts.forEach(part -> before.add(assignment.scores(part).copy()));
    int mark = assignment.trace == null ? 0 : assignment.trace.mark();
    List<Node> reserved = new ArrayList<>();
    Node chosen = null;
    while (reserved.size() < limit.left) {
      chosen = place(clone, instance, current, limit.perNode);
      if (chosen == current) {
        break;
      }
      assignment.unassign(instance);
      if (assignment.trace != null) {
        assignment.trace.backTo(mark);
      }
      for (int i = 0; i < parts.size(); i++) {
        assignment.scores(parts.get(i), before.get(i).copy());
      }
      if (chosen == null) {
        instance.children().forEach(assignment.log::close);
        break;
      }
      reserved.add(chosen);
    }
    for (Node node : reserved) {
      counts[node.index()]--;
    }
    return chosen == current;
  }

  private static List<Resource> parts(Resource resource) {
    List<Resource> parts = new ArrayList<>();
    parts.add(resource);
    resource.children().forEach(child -> parts.addAll(parts(child)));
    return parts;
  }

  private @Nullable Node place(
      Resource clone, Resource instance, @Nullable Node prefer, int perNode) {
    if (assignment.assigning[instance.index()]) {
      return null;
    }
    banFullNodes(clone, instance, perNode);
    Node chosen = assigner.assign(instance, prefer, prefer == null);
    if (chosen != null && assignment.scores(clone).has(chosen.index())) {
      assignment.instancesOn(clone)[chosen.index()]++;
    }
    return chosen;
  }

  private void banFullNodes(Resource clone, Resource instance, int perNode) {
    Scores table = assignment.scores(instance);
    Scores parent = assignment.scores(clone);
    int[] counts = assignment.instancesOn(clone);
    for (int i = 0; i < table.size(); i++) {
      boolean fits =
          counts[i] < perNode
              && parent.get(i) >= 0
              && !instance.orphan()
              && !isTiedElsewhere(instance, assignment.node(i))
              && assignment.available(assignment.node(i));
      if (table.has(i) && !fits) {
        banTree(instance, i);
      }
    }
  }

  /**
   * Whether a cloned group must avoid this node, because an unmanaged member runs elsewhere. The
   * scheduler would read a group on two nodes as two instances, and restart one in every plan.
   */
  private boolean isTiedElsewhere(Resource instance, Node node) {
    return instance.isGroup()
        && assignment.cluster.isForLivePlan()
        && !instance.top().unique()
        && instance
            .primitives()
            .anyMatch(one -> isUntouchable(one) && !one.status().running().contains(node));
  }

  private void banTree(Resource resource, int node) {
    if (assignment.scores(resource).has(node)) {
      Scores seen = assignment.snapshot(resource);
      assignment.scores(resource).set(node, -Score.INFINITY);
      assignment.recordChange(
          resource, seen, "", "the node takes no further instance of the clone");
    }
    for (int i = 0; i < resource.children().size(); i++) {
      banTree(resource.children().get(i), node);
    }
  }
}

package io.systole.scheduler.assignment;

import io.systole.cib.values.Score;
import io.systole.scheduler.preferences.Colocation;
import io.systole.scheduler.preferences.Scores;
import io.systole.scheduler.state.Node;
import io.systole.scheduler.state.Resource;
import io.systole.scheduler.state.Role;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Applies a colocation "A with B" to A (the dependent), once B (the primary) has a node. */
final class ColocationApplier {

  private final AssignmentBuilder assignment;
  private final PartnerInstanceFinder instances;

  ColocationApplier(AssignmentBuilder assignment, PartnerInstanceFinder instances) {
    this.assignment = assignment;
    this.instances = instances;
  }

  void apply(Colocation colocation, Resource dependent, Resource primary) {
    switch (primary.kind()) {
      case PRIMITIVE -> withPrimitive(colocation, dependent, primary);
      case GROUP -> {
        List<Resource> members = primary.children();
        if (!members.isEmpty() && !assignment.provisional(primary)) {
          // A mandatory colocation needs the whole group, an optional one only its first member.
          boolean must = colocation.score() >= Score.INFINITY;
          apply(colocation, dependent, must ? members.getLast() : members.getFirst());
        }
      }
      case CLONE, BUNDLE -> withClone(colocation, dependent, primary);
    }
  }

  private void withPrimitive(Colocation colocation, Resource dependent, Resource primary) {
    if (assignment.provisional(primary)) {
      return;
    }
    Resource dependentInstance = roleBearer(dependent);
    Resource clone = dependentInstance.parent();
    boolean byRole = colocation.dependentRole().atLeast(Role.UNPROMOTED);
    if (byRole && clone != null && clone.promotable() && !assignment.provisional(dependent)) {
      changePriority(colocation, dependent, primary);
      return;
    }
    if (!assignment.provisional(dependent)) {
      return;
    }
    boolean rolesAgree =
        agrees(colocation.dependentRole(), assignment.nextRole(dependent))
            && agrees(colocation.primaryRole(), assignment.nextRole(roleBearer(primary)));
    if (rolesAgree) {
      changeScores(colocation, dependent, primary);
    }
  }

  private static boolean agrees(Role wanted, Role actual) {
    return wanted == Role.UNKNOWN || wanted == actual;
  }

  /** The resource whose role counts. For a member of a cloned group, this is the group. */
  private Resource roleBearer(Resource resource) {
    Resource parent = resource.parent();
    if (parent != null && parent.isBundle()) {
      return assignment.roleBearer(resource);
    }
    return parent != null && parent.isGroup() && parent.parent() != null ? parent : resource;
  }

  private void changePriority(Colocation colocation, Resource dependent, Resource primary) {
    Node at = assignment.location(dependent);
    Node with = assignment.location(primary);
    if (at == null) {
      return;
    }
    int index = dependent.index();
    boolean needed =
        colocation.score() >= Score.INFINITY && colocation.dependentRole() == Role.PROMOTED;
    if (with != null
        && !agrees(colocation.primaryRole(), assignment.nextRole(roleBearer(primary)))) {
      if (needed && roleBearer(primary) != primary) {
        assignment.unpromotable[index] = true;
        assignment.keptFromPromotion.put(dependent, colocation.id());
      }
      return;
    }
    boolean same = with != null && value(colocation, at).equals(value(colocation, with));
    if (!same) {
      if (needed) {
        assignment.priority[index] = -Score.INFINITY;
        assignment.keptFromPromotion.put(dependent, colocation.id());
      }
      return;
    }
    int sign = colocation.dependentRole() == Role.UNPROMOTED ? -1 : 1;
    assignment.priority[index] = Score.add(sign * colocation.score(), assignment.priority[index]);
  }

  private Optional<String> value(Colocation colocation, Node there) {
    Node node = assignment.physicalNode(there);
    if (node == null) {
      return Optional.empty();
    }
    return colocation.byName() ? Optional.of(node.name()) : node.attribute(colocation.attribute());
  }

  private void changeScores(Colocation colocation, Resource dependent, Resource primary) {
    Node with = assignment.assigned[primary.index()];
    int score = colocation.score();
    if (with == null && score < 0) {
      return;
    }
    Scores changed = assignment.scores(dependent).copy();
    Optional<String> wanted = with == null ? Optional.empty() : value(colocation, with);
    for (int i = 0; i < changed.size(); i++) {
      if (!changed.has(i)) {
        continue;
      }
      Node node = assignment.node(i);
      if (with == null) {
        changed.add(i, -score);
      } else if ((dependent.inReplica() || !node.isReplica())
          && value(colocation, node).equals(wanted)) {
        if (score < Score.INFINITY) {
          changed.add(i, score);
        }
      } else if (score >= Score.INFINITY) {
        changed.set(i, -Score.INFINITY);
      }
    }
    if (colocation.mandatory() || assignment.anyAvailable(changed)) {
      assignment.scores(dependent, changed);
    }
  }

  private static boolean hasRoles(Resource collective) {
    Resource content = collective.isBundle() ? collective.content() : collective;
    return content != null && content.promotable();
  }

  private void withClone(Colocation colocation, Resource dependent, Resource clone) {
    if (assignment.provisional(clone)) {
      return;
    }
    Resource dependentTop = colocation.dependent().top();
    boolean collective = dependentTop.isClone() || dependentTop.isBundle();
    boolean byRole = hasRoles(clone) && colocation.primaryRole() != Role.UNKNOWN;
    if (clone.isBundle() && collective && (!byRole || colocation.dependentRole() != Role.UNKNOWN)) {
      // The primary is a bundle. Pair each dependent instance with one of that bundle's containers.
      interleaved(colocation, dependent, clone);
      return;
    }
    if (byRole) {
      if (assignment.provisional(dependent)) {
        withRole(colocation, dependent, clone);
      } else if (colocation.dependentRole() == Role.PROMOTED) {
        promotionWithRole(colocation, dependent, clone);
      }
      return;
    }
    if (dependentTop.isClone() && dependentTop.interleave()) {
      interleaved(colocation, dependent, clone);
    } else if (colocation.score() >= Score.INFINITY) {
      List<Node> nodes = new ArrayList<>();
      for (Resource instance : assignment.children(clone)) {
        Node node = assignment.location(instance);
        if (node != null
            && !PartnerInstanceFinder.blocked(instance)
            && hasRole(colocation, instance)) {
          nodes.add(node);
        }
      }
      keepTo(colocation, dependent, nodes, null);
    } else {
      for (Resource instance : assignment.children(clone)) {
        apply(colocation, dependent, instance);
      }
    }
  }

  /**
   * Whether a bundle's container holds an instance in the role that the colocation asks for. Always
   * true for the instances of an ordinary clone.
   */
  private boolean hasRole(Colocation colocation, Resource instance) {
    Resource bearer = assignment.roleBearer(instance);
    return bearer == instance || agrees(colocation.primaryRole(), assignment.state(bearer, false));
  }

  private void interleaved(Colocation colocation, Resource dependent, Resource clone) {
    if (colocation.score() <= -Score.INFINITY && assignment.provisional(dependent)) {
      // "A away from clone B" must ban A from the nodes of all B's instances. With only one node
      // banned, A would move to another instance's node, and the next plan would move A again.
      assignment.children(clone).forEach(instance -> apply(colocation, dependent, instance));
      return;
    }
    Resource match = instances.compatible(dependent, clone);
    if (match != null) {
      apply(colocation, dependent, match);
    } else if (colocation.score() >= Score.INFINITY) {
      assignment.assign(dependent, null, true, true);
    }
  }

  private void withRole(Colocation colocation, Resource dependent, Resource clone) {
    List<Node> nodes = new ArrayList<>();
    for (Resource instance : assignment.children(clone)) {
      Node node = assignment.location(instance);
      Role role = assignment.state(assignment.roleBearer(instance), false);
      if (node == null || role != colocation.primaryRole()) {
        continue;
      }
      nodes.add(node);
      if (colocation.score() < Score.INFINITY) {
        addWhereEqual(colocation, dependent, node);
      }
    }
    boolean bothPromoted =
        colocation.dependentRole() == Role.PROMOTED && colocation.primaryRole() == Role.PROMOTED;
    if (colocation.score() >= Score.INFINITY && !bothPromoted) {
      keepTo(colocation, dependent, nodes, clone);
    }
  }

  private void addWhereEqual(Colocation colocation, Resource dependent, Node with) {
    Scores table = assignment.scores(dependent);
    for (int i = 0; i < table.size(); i++) {
      if (table.has(i) && value(colocation, assignment.node(i)).equals(value(colocation, with))) {
        table.add(i, colocation.score());
      }
    }
  }

  private void promotionWithRole(Colocation colocation, Resource dependent, Resource clone) {
    int index = dependent.index();
    Node at = assignment.location(dependent);
    boolean together = false;
    for (Resource instance : assignment.children(clone)) {
      Node node = assignment.location(instance);
      together |=
          at != null
              && node != null
              && assignment.state(assignment.roleBearer(instance), false)
                  == colocation.primaryRole()
              && !PartnerInstanceFinder.blocked(instance)
              && value(colocation, node).equals(value(colocation, at));
    }
    if (together) {
      assignment.priority[index] = Score.add(assignment.priority[index], colocation.score());
    } else if (colocation.score() >= Score.INFINITY) {
      assignment.priority[index] = -Score.INFINITY;
    }
  }

  private void keepTo(
      Colocation colocation, Resource dependent, List<Node> nodes, @Nullable Resource scored) {
    Scores table = assignment.scores(dependent);
    for (int i = 0; i < table.size(); i++) {
      if (!table.has(i)) {
        continue;
      }
      Node match = null;
      for (Node node : nodes) {
        if (value(colocation, node).equals(value(colocation, assignment.node(i)))) {
          match = node;
          break;
        }
      }
      if (match == null) {
        table.set(i, -Score.INFINITY);
      } else if (scored != null) {
        table.add(i, instances.assignedScore(scored, match));
      }
    }
  }
}

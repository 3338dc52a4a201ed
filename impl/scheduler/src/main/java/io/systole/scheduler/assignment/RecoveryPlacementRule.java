package io.systole.scheduler.assignment;

import static java.util.Objects.requireNonNull;

import com.google.common.collect.Sets;
import io.systole.cib.history.Duty;
import io.systole.cib.values.Score;
import io.systole.scheduler.preferences.Duties;
import io.systole.scheduler.preferences.Scores;
import io.systole.scheduler.preferences.StateAfterDuties;
import io.systole.scheduler.state.Node;
import io.systole.scheduler.state.Resource;
import io.systole.scheduler.state.Role;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Keeps the nodes and roles that the first plan of an unfinished recovery has chosen. The
 * recovery's steps change stickiness and colocation scores, so a fresh assignment could differ.
 *
 * <p>Spec: {@code Owed} of Duties.
 */
final class RecoveryPlacementRule {
  private final AssignmentBuilder assignment;
  private final Duties duties;

  /** The families in which a resource was assigned another node or role than its duty names. */
  private final Set<Resource> diverted = new LinkedHashSet<>();

  /** The families in which a duty has put a resource on a node that a colocation forbids. */
  private final Set<Resource> enforced = new LinkedHashSet<>();

  RecoveryPlacementRule(AssignmentBuilder assignment) {
    this.assignment = assignment;
    this.duties = assignment.preferences.duties();
  }

  Optional<Node> openGoal(Resource primitive) {
    return duties.goal(primitive).filter(node -> !isBanned(primitive, node));
  }

  /**
   * Lets a primitive run on the node that its duty names, by raising a negative score there to 0.
   * The plan that created the duty has already weighed the colocations, so even -INFINITY is
   * raised. However, -INFINITY stays once a resource of the family is placed contrary to the
   * duties.
   */
  void keepOpen(Resource primitive, Node goal) {
    boolean onCourse = duties.bind(primitive) && !diverted.contains(duties.family(primitive));
    Scores table = assignment.scores(primitive);
    if (table.get(goal.index()) < 0 && (onCourse || !isBanned(primitive, goal))) {
      if (isBanned(primitive, goal)) {
        enforced.add(duties.family(primitive));
      }
      Scores seen = assignment.snapshot(primitive);
      table.set(goal.index(), 0);
      assignment.recordChange(primitive, seen, "", "a recovery that has begun sends it there");
    }
  }

  private boolean isBanned(Resource primitive, Node node) {
    Scores table = assignment.scores(primitive);
    return !table.has(node.index()) || table.get(node.index()) <= -Score.INFINITY;
  }

  void notePlace(Resource primitive) {
    // A resource on several nodes has no planned node to check, unless a duty stops it.
    boolean staysOnSeveral =
        primitive.status().running().size() > 1 && !duties.owes(primitive, Duty.Kind.STOP);
    // Skip a resource that is stopped, and for which the duties plan no start.
    boolean isIdle = primitive.status().running().isEmpty() && duties.goal(primitive).isEmpty();
    if (duties.bind(primitive)
        && !staysOnSeveral
        && !isIdle
        && assignment.managed(primitive)
        && !duties.goal(primitive).equals(Optional.ofNullable(assignment.location(primitive)))) {
      diverted.add(duties.family(primitive));
    }
  }

  void noteRoles(Resource clone) {
    if (duties.bind(clone)
        && clone.promotable()
        && !assignment.provisional(clone)
        && clone
            .primitives()
            .filter(one -> assignment.location(one) != null)
            .anyMatch(one -> isPromoted(one) != duties.outcome(one).isPromoted(one, node(one)))) {
      diverted.add(duties.family(clone));
    }
  }

  /** Postpones starts and promotions until a recovery has ended, unless they belong to it. */
  void limit() {
    if (!duties.bindAny()) {
      return;
    }
    StateAfterDuties planned = StateAfterDuties.empty();
    List<Resource> placed =
        assignment.cluster.resources().stream()
            .filter(one -> one.isPrimitive() && assignment.location(one) != null)
            .toList();
    placed.forEach(one -> planned.add(one, node(one), isPromoted(one)));
    Set<Resource> served = Sets.union(duties.servedBy(planned), enforced);
    placed.stream()
        .filter(one -> assignment.managed(one) && served.contains(duties.family(one)))
        .forEach(one -> limit(one, duties.outcome(one)));
  }

  private void limit(Resource primitive, StateAfterDuties owed) {
    Node node = node(primitive);
    if (primitive.status().running().isEmpty() && !owed.isActive(primitive, node)) {
      assignment.withheld.add(primitive);
    } else if (isPromoted(primitive) && !owed.isPromoted(primitive, node)) {
      assignment.nextRole[primitive.index()] = Role.UNPROMOTED;
      assignment.promotions.computeIfPresent(
          primitive,
          (_, claim) -> new PromotionReason(PromotionReason.Cause.RECOVERY, claim.score(), ""));
    }
  }

  private boolean isPromoted(Resource primitive) {
    return assignment.nextRole(primitive) == Role.PROMOTED;
  }

  private Node node(Resource primitive) {
    return requireNonNull(assignment.location(primitive));
  }
}

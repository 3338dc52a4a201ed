package io.systole.scheduler;

import static java.util.Objects.requireNonNull;

import com.google.common.collect.Iterables;
import io.systole.cib.values.Score;
import io.systole.scheduler.actions.Action;
import io.systole.scheduler.assignment.Assignment;
import io.systole.scheduler.preferences.Colocation;
import io.systole.scheduler.preferences.Outcome;
import io.systole.scheduler.preferences.Preferences;
import io.systole.scheduler.state.ClusterState;
import io.systole.scheduler.state.Node;
import io.systole.scheduler.state.Resource;
import io.systole.scheduler.state.Role;
import io.systole.scheduler.underway.Projection;
import io.systole.xml.Element;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Some scores depend on where resources run, so the plan after a finished one may move them again.
 * A live plan sends them to their final places at once.
 */
final class LookAhead {

  private LookAhead() {}

  /** Whether a plan activates something, and has scores that its own steps may change. */
  static boolean isNeeded(Plan plan) {
    ClusterState cluster = plan.cluster();
    return plan.preferences().duties().open().isEmpty()
        && steps(plan).anyMatch(Action::activates)
        && (!cluster.options().placementStrategy().equals("default")
            || cluster.resources().stream()
                .flatMap(one -> plan.preferences().dependsOn(one).stream())
                .anyMatch(LookAhead::isSoft)
            || steps(plan)
                .anyMatch(one ->
                    one.is("promote") && hasProbes(plan, requireNonNull(one.resource()).top())));
  }

  /** A promotion score counts only on the nodes where the clone has been probed. */
  private static boolean hasProbes(Plan plan, Resource clone) {
    return clone.primitives().anyMatch(one -> plan.ordered().isPlanned(one, "monitor"));
  }

  /** The CIB after the plan's changes of roles. */
  static Element after(Plan plan) {
    return Projection.after(
        plan.cluster(),
        Stream.of("demote", "stop", "start", "promote")
            .flatMap(task -> steps(plan).filter(one -> one.is(task)))
            .map(one ->
                new Projection.Step(
                    requireNonNull(one.resource()), one.task(), requireNonNull(one.node())))
            .toList());
  }

  /** Where the resources of a cluster would go; empty if that takes no role from any of them. */
  static Optional<Outcome> moves(ClusterState cluster) {
    Assignment assignment = Assignment.of(cluster, Preferences.of(cluster));
    Outcome outcome = Outcome.empty();
    boolean moves = false;
    for (Resource one : Iterables.filter(cluster.resources(), Resource::isPrimitive)) {
      Node next = assignment.node(one);
      boolean promoted = assignment.nextRole(one) == Role.PROMOTED;
      if (next != null) {
        outcome.add(one, next, promoted);
      }
      moves |=
          assignment.managed(one)
              && !one.status().running().isEmpty()
              && (!one.status().running().contains(next)
                  || (one.status().role() == Role.PROMOTED && !promoted));
    }
    return moves ? Optional.of(outcome) : Optional.empty();
  }

  /** A mandatory colocation only strengthens the place that its resources have got. */
  private static boolean isSoft(Colocation colocation) {
    return colocation.score() < Score.INFINITY
        || !colocation.influence()
        || (colocation.primary().top().promotable() && colocation.primaryRole() == Role.UNKNOWN);
  }

  private static Stream<Action> steps(Plan plan) {
    return plan.ordered().all().stream()
        .filter(one -> one.activates() || one.takesDown())
        .filter(one -> one.node() != null && requireNonNull(one.resource()).isPrimitive())
        .filter(one -> plan.ordered().inputs().inGraph(one) && !plan.ordered().isOwed(one));
  }
}

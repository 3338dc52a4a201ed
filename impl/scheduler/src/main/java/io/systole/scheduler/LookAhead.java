package io.systole.scheduler;

import static com.google.common.collect.ImmutableSet.toImmutableSet;
import static java.util.Objects.requireNonNull;

import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Iterables;
import io.systole.cib.history.Duty;
import io.systole.cib.values.Score;
import io.systole.kernel.NodeName;
import io.systole.scheduler.actions.Action;
import io.systole.scheduler.assignment.Assignment;
import io.systole.scheduler.preferences.Aim;
import io.systole.scheduler.preferences.Colocation;
import io.systole.scheduler.preferences.Duties;
import io.systole.scheduler.preferences.Outcome;
import io.systole.scheduler.preferences.Preferences;
import io.systole.scheduler.state.ClusterState;
import io.systole.scheduler.state.Node;
import io.systole.scheduler.state.Resource;
import io.systole.scheduler.state.Role;
import io.systole.scheduler.underway.Projection;
import io.systole.xml.Element;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Some scores depend on where resources run, so the plan after a finished one may move them again.
 * A live plan sends them to their final places at once.
 */
final class LookAhead {

  private LookAhead() {}

  /**
   * The resources that a plan should send elsewhere; empty if none would move after it.
   *
   * @param reader reads a CIB at the time of the plan
   */
  static Optional<Aim> of(Plan plan, Function<Element, ClusterState> reader) {
    Set<String> subjects = hasSoftScores(plan) ? subjects(plan) : ImmutableSet.of();
    return subjects.isEmpty() ? Optional.empty() : moves(reader.apply(after(plan)), subjects);
  }

  /** Beside a recovery that has begun, only the families with new activations may move. */
  private static Set<String> subjects(Plan plan) {
    Duties duties = plan.preferences().duties();
    if (duties.open().isEmpty()) {
      return plan.cluster().resources().stream()
          .map(Resource::nameOnNodes)
          .collect(toImmutableSet());
    }
    return duties.unbound(
        plan.cluster(),
        plan.preferences(),
        steps(plan)
            .filter(Action::activates)
            .map(one ->
                new Duty(
                    requireNonNull(one.resource()).nameOnNodes(),
                    new NodeName(requireNonNull(one.node()).name()),
                    Duty.Task.START,
                    "",
                    ""))
            .toList());
  }

  /** Whether a plan activates something, and has scores that its own steps may change. */
  private static boolean hasSoftScores(Plan plan) {
    ClusterState cluster = plan.cluster();
    return steps(plan).anyMatch(Action::activates)
        && (hasBlockedStart(plan)
            || !cluster.options().placementStrategy().equals("default")
            || cluster.resources().stream()
                .flatMap(one -> plan.preferences().dependsOn(one).stream())
                .anyMatch(LookAhead::isSoft)
            || steps(plan)
                .anyMatch(one ->
                    one.is("promote") && hasProbes(plan, requireNonNull(one.resource()).top())));
  }

  /**
   * The assignment counts a blocked resource on a node where it will not start. The next plan may
   * count that resource on another node.
   */
  private static boolean hasBlockedStart(Plan plan) {
    return plan.ordered().all().stream()
        .anyMatch(one ->
            one.is("start")
                && one.node() != null
                && !plan.ordered().optional(one)
                && !plan.ordered().runnable(one));
  }

  /** A promotion score counts only on the nodes where the clone has been probed. */
  private static boolean hasProbes(Plan plan, Resource clone) {
    return clone.primitives().anyMatch(one -> plan.ordered().isPlanned(one, "monitor"));
  }

  /** The CIB after the plan's changes of roles. */
  private static Element after(Plan plan) {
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
  private static Optional<Aim> moves(ClusterState cluster, Set<String> subjects) {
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
          subjects.contains(one.nameOnNodes())
              && assignment.managed(one)
              && !one.status().running().isEmpty()
              && (!one.status().running().contains(next)
                  || (one.status().role() == Role.PROMOTED && !promoted));
    }
    return moves ? Optional.of(new Aim(subjects, outcome)) : Optional.empty();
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
        .filter(one -> !plan.ordered().optional(one) || one.abortsMigration())
        .filter(one ->
            one.node() != null
                && NodeName.isValid(one.node().name())
                && requireNonNull(one.resource()).isPrimitive())
        .filter(one -> plan.ordered().inputs().inGraph(one) && !plan.ordered().isOwed(one));
  }
}

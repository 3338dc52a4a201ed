package io.systole.scheduler;

import static com.google.common.collect.ImmutableSet.toImmutableSet;
import static java.util.Objects.requireNonNull;

import com.google.common.collect.HashMultimap;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Iterables;
import com.google.common.collect.SetMultimap;
import io.systole.cib.history.Duty;
import io.systole.cib.history.DutySection;
import io.systole.cib.history.ResourceHistoryElements;
import io.systole.cib.values.Score;
import io.systole.kernel.NodeName;
import io.systole.kernel.Task;
import io.systole.scheduler.actions.Action;
import io.systole.scheduler.assignment.Assignment;
import io.systole.scheduler.preferences.Colocation;
import io.systole.scheduler.preferences.Duties;
import io.systole.scheduler.preferences.Preferences;
import io.systole.scheduler.preferences.RequiredPlacement;
import io.systole.scheduler.preferences.Scores;
import io.systole.scheduler.preferences.StateAfterDuties;
import io.systole.scheduler.state.ClusterState;
import io.systole.scheduler.state.Node;
import io.systole.scheduler.state.Resource;
import io.systole.scheduler.state.Role;
import io.systole.scheduler.underway.AssumedResultWriter;
import io.systole.xml.Element;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Predicts which resources would move right after a plan has finished. Some scores depend on where
 * resources run, so the next plan may prefer other nodes. With this prediction, the current plan
 * can start a resource on its final node, and save the move.
 */
final class NextMovePrediction {

  private NextMovePrediction() {}

  /** The placement that the next plan would choose; empty if that plan would move nothing. */
  static Optional<RequiredPlacement> of(Plan plan, Function<Element, ClusterState> reader) {
    Set<String> subjects =
        hasSoftScores(plan) || endsInfluence(plan) ? subjects(plan) : ImmutableSet.of();
    return subjects.isEmpty()
        ? Optional.empty()
        : moves(reader.apply(after(plan)), subjects, blockedExits(plan));
  }

  private static SetMultimap<String, String> blockedExits(Plan plan) {
    SetMultimap<String, String> blocked = HashMultimap.create();
    for (Action one : plan.ordered().all()) {
      Node node = one.node();
      if (node != null && one.takesDown() && isBlocked(plan, one)) {
        blocked.put(requireNonNull(one.resource()).nameOnNodes(), node.name());
      }
    }
    return blocked;
  }

  private static boolean isBlocked(Plan plan, Action action) {
    return !plan.ordered().optional(action) && !plan.ordered().runnable(action);
  }

  /**
   * Returns the names of the resources whose moves may be predicted, usually all. During a
   * recovery, a resource must meet two conditions: its family has no duties, and this plan starts
   * or promotes something in that family.
   */
  private static Set<String> subjects(Plan plan) {
    Duties duties = plan.preferences().duties();
    if (!duties.bindAny()) {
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
                    Duty.Kind.START,
                    "",
                    ""))
            .toList());
  }

  /** Whether this plan's starts or promotions could change the scores in the next plan. */
  private static boolean hasSoftScores(Plan plan) {
    ClusterState cluster = plan.cluster();
    return steps(plan).anyMatch(Action::activates)
        && (hasBlockedStart(plan)
            || strandsDependent(plan)
            || steps(plan).anyMatch(one -> startsOnAvoidedNode(plan, one))
            || !cluster.options().placementStrategy().equals("default")
            || cluster.resources().stream()
                .flatMap(one -> plan.preferences().dependsOn(one).stream())
                .anyMatch(NextMovePrediction::isSoft)
            || steps(plan)
                .anyMatch(one ->
                    one.is(Task.PROMOTE) && hasProbes(plan, requireNonNull(one.resource()).top())));
  }

  /**
   * Whether the plan stops a resource A that is colocated with B. A's preferences have helped to
   * choose B's node. Once A is stopped, the next plan may ignore them and move B.
   */
  private static boolean endsInfluence(Plan plan) {
    return steps(plan)
        .filter(one -> one.is(Task.STOP) && plan.ordered().isOrder(one))
        .map(one -> requireNonNull(one.resource()))
        .filter(one -> plan.assignment().node(one) == null && !one.anonymousInstance())
        .flatMap(one -> Stream.of(one, one.top()))
        .flatMap(one -> plan.preferences().dependsOn(one).stream())
        .anyMatch(one -> plan.assignment().location(one.primary()) != null);
  }

  /**
   * Whether the plan starts a resource A, but finds no node for A's dependent B. The scheduler
   * ignores B's preferences if they would leave A no node with a score of 0 or more. Once A runs,
   * stickiness raises A's score. So the next plan may apply B's preferences, and move A.
   */
  private static boolean strandsDependent(Plan plan) {
    Set<Resource> started =
        steps(plan)
            .filter(Action::activates)
            .map(one -> requireNonNull(one.resource()).top())
            .collect(toImmutableSet());
    return plan.cluster().resources().stream()
        .filter(one -> one.isPrimitive() && plan.assignment().node(one) == null)
        .flatMap(one -> Stream.of(one, one.top()))
        .flatMap(one -> plan.preferences().dependsOn(one).stream())
        .anyMatch(one -> started.contains(one.primary().top()));
  }

  /** Whether a start is blocked. The next plan may assign that resource to another node. */
  private static boolean hasBlockedStart(Plan plan) {
    return plan.ordered().all().stream()
        .anyMatch(one -> one.is(Task.START) && one.node() != null && isBlocked(plan, one));
  }

  /**
   * Whether a resource starts on a node for which it has a negative score. Only colocated resources
   * can pull it there. Their pull may differ in the next plan, which would then move the resource.
   */
  private static boolean startsOnAvoidedNode(Plan plan, Action step) {
    Scores own = plan.preferences().scores(requireNonNull(step.resource()));
    int node = requireNonNull(step.node()).index();
    return step.is(Task.START) && own.has(node) && own.get(node) < 0;
  }

  /** Whether the plan probes a clone. The next plan may then see more promotion scores. */
  private static boolean hasProbes(Plan plan, Resource clone) {
    return clone.primitives().anyMatch(one -> plan.ordered().isPlanned(one, Task.MONITOR));
  }

  private static Element after(Plan plan) {
    return ResourceHistoryElements.changed(
        withNewRoles(plan), "status", status -> DutySection.with(status, List.of()));
  }

  private static Element withNewRoles(Plan plan) {
    return AssumedResultWriter.after(
        plan.cluster(),
        Stream.of(Task.DEMOTE, Task.STOP, Task.START, Task.PROMOTE)
            .flatMap(task -> steps(plan).filter(one -> one.is(task)))
            .map(one ->
                new AssumedResultWriter.Step(
                    requireNonNull(one.resource()), one.task(), requireNonNull(one.node())))
            .toList());
  }

  private static Optional<RequiredPlacement> moves(
      ClusterState cluster, Set<String> subjects, SetMultimap<String, String> blocked) {
    Assignment assignment = Assignment.of(cluster, Preferences.of(cluster));
    StateAfterDuties outcome = StateAfterDuties.empty();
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
              && one.status().running().stream()
                  .anyMatch(node -> !blocked.containsEntry(one.nameOnNodes(), node.name()))
              && (!one.status().running().contains(next)
                  || (one.status().role() == Role.PROMOTED && !promoted));
    }
    return moves ? Optional.of(new RequiredPlacement(subjects, outcome)) : Optional.empty();
  }

  /** Whether a colocation might pull resources to other nodes in the next plan. */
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

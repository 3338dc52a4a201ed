package io.systole.scheduler;

import io.systole.cib.graph.GraphDocument;
import io.systole.scheduler.actions.Actions;
import io.systole.scheduler.assignment.Assignment;
import io.systole.scheduler.graph.GraphBuilder;
import io.systole.scheduler.graph.MigrationCycles;
import io.systole.scheduler.ordering.OrderedActions;
import io.systole.scheduler.preferences.Preferences;
import io.systole.scheduler.state.ClusterState;
import io.systole.scheduler.state.Origin;
import io.systole.xml.Element;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.function.Function;

/**
 * One run of the scheduler, with the immutable result of each phase: cluster state, preferences,
 * assignment, ordered actions and graph. The same CIB and time always give the same plan.
 */
public record Plan(
    ClusterState cluster,
    Preferences preferences,
    Assignment assignment,
    OrderedActions ordered,
    GraphDocument graph) {

  /** The functions for three phases. A live plan, for example, passes in different ones. */
  record Phases(
      Function<ClusterState, Preferences> prefer,
      BiFunction<ClusterState, Preferences, Assignment> assign,
      Function<Actions, OrderedActions> order) {}

  /** Plans the transition to what a whole CIB asks for. Rules are evaluated at the given time. */
  public static Plan of(Element cib, long nowEpochSeconds, Origin origin) {
    return of(ClusterState.read(cib, nowEpochSeconds, origin));
  }

  public static Plan of(ClusterState cluster) {
    return of(cluster, new Phases(Preferences::of, Assignment::of, OrderedActions::of));
  }

  /** Plans as usual, but the assignment also records each change of a score and its reason. */
  public static Plan explained(Element cib, long nowEpochSeconds, Origin origin) {
    return explained(ClusterState.read(cib, nowEpochSeconds, origin));
  }

  /** Plans from a parsed cluster state, and records the reasons for the scores. */
  public static Plan explained(ClusterState cluster) {
    return of(cluster, new Phases(Preferences::of, Assignment::explained, OrderedActions::of));
  }

  /** Makes a plan. A migration that would deadlock is replaced by a stop and a start. */
  static Plan of(ClusterState cluster, Phases phases) {
    Plan plan = once(cluster, phases);
    Set<String> restarting = new TreeSet<>();
    while (restarting.addAll(MigrationCycles.in(plan.graph))) {
      plan = once(cluster.withoutMigration(restarting), phases);
    }
    return plan;
  }

  private static Plan once(ClusterState cluster, Phases phases) {
    Preferences preferences = phases.prefer.apply(cluster);
    Assignment assignment = phases.assign.apply(cluster, preferences);
    OrderedActions ordered = phases.order.apply(Actions.of(cluster, preferences, assignment));
    return new Plan(cluster, preferences, assignment, ordered, GraphBuilder.build(ordered));
  }
}

package io.systole.scheduler;

import com.google.common.collect.ImmutableSet;
import io.systole.cib.history.RunningOperations;
import io.systole.kernel.Task;
import io.systole.scheduler.assignment.Assignment;
import io.systole.scheduler.ordering.OrderedActions;
import io.systole.scheduler.preferences.Preferences;
import io.systole.scheduler.preferences.RequiredPlacement;
import io.systole.scheduler.state.ClusterState;
import io.systole.scheduler.state.Resource;
import io.systole.scheduler.underway.AssumedResultWriter;
import io.systole.scheduler.underway.LedgerEntriesForPlanning;
import io.systole.scheduler.underway.LedgerNameResolver;
import io.systole.scheduler.underway.Migration;
import io.systole.scheduler.underway.OpenClaims;
import io.systole.xml.Element;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.function.Function;

/**
 * Makes the DC's plans. Previews and rehearsals use this planner too. A live plan assumes that each
 * running operation will succeed, and starts from the resulting state of the cluster. The graph
 * includes the running operations, and the actions that earlier plans still owe.
 */
public final class LivePlan {

  /** Limits the replanning for predicted moves, because each new plan may predict new moves. */
  private static final int MAX_LOOKS_AHEAD = 4;

  private final Function<Element, ClusterState> reader;
  private final BiFunction<ClusterState, Preferences, Assignment> assigner;
  private final AssumedResultWriter.Parameters parameters;

  private LivePlan(
      Function<Element, ClusterState> reader,
      BiFunction<ClusterState, Preferences, Assignment> assigner,
      AssumedResultWriter.Parameters parameters) {
    this.reader = reader;
    this.assigner = assigner;
    this.parameters = parameters;
  }

  /** Creates a planner. {@code reader} must read each CIB as of the time of the plan. */
  public static LivePlan reading(Function<Element, ClusterState> reader) {
    return new LivePlan(reader, Assignment::of, AssumedResultWriter.Parameters.AS_CONFIGURED);
  }

  /** Makes a live plan for a CIB, respecting the ledger in the CIB's status section. */
  public static Plan of(Element cib, Function<Element, ClusterState> reader) {
    return reading(reader).plan(cib);
  }

  /** Plans for a simulation. Running operations are dropped, as they would never end there. */
  public static Plan ofHistories(ClusterState cluster) {
    return of(
        RunningOperations.removed(cluster.cib()),
        cib -> ClusterState.read(cib, cluster.now(), cluster.origin()));
  }

  /** A copy of this planner whose plans keep the reasons for their scores. */
  public LivePlan explaining() {
    return new LivePlan(reader, Assignment::explained, parameters);
  }

  /**
   * A copy of this planner for previews. If a resource's parameters change while its operation
   * runs, a DC waits for the result before it plans a restart. A preview shows the restart at once.
   */
  public LivePlan previewing() {
    return new LivePlan(reader, assigner, AssumedResultWriter.Parameters.AS_ORDERED);
  }

  /**
   * Makes a live plan. Some guests must keep running, for example because they hold an unmanaged
   * resource. If the plan would stop such a guest, marks the guest as untouchable and plans again.
   */
  public Plan plan(Element given) {
    Element cib = given.with(ClusterState.FOR_LIVE_PLAN, "true").without(ClusterState.HELD_GUESTS);
    Set<String> held = new TreeSet<>();
    Plan plan = sparingGuests(cib);
    while (held.addAll(GuestsWithUnmanagedResources.in(plan))) {
      plan = sparingGuests(cib.with(ClusterState.HELD_GUESTS, String.join(" ", held)));
    }
    return plan;
  }

  /**
   * Plans without fencing the guests whose connection is merely stopped, as during a migration. If
   * the result does not reconnect all these guests, plans again and allows their fencing.
   */
  private Plan sparingGuests(Element cib) {
    Plan sparing = once(cib.with(ClusterState.SPARES_GUESTS, "true"));
    return sparing.ordered().reconnectsGuests()
        ? sparing
        : once(cib.without(ClusterState.SPARES_GUESTS));
  }

  private Plan once(Element cib) {
    LedgerEntriesForPlanning underWay = LedgerEntriesForPlanning.in(read(cib));
    OpenClaims claims = OpenClaims.of(underWay);
    Plan plan = beside(claims);
    List<Migration> pointless = pointless(underWay, plan);
    if (!pointless.isEmpty()) {
      claims = OpenClaims.of(underWay.abandoning(pointless));
      plan = beside(claims);
    }
    List<OpenClaims.Open> unsettled = plan.ordered().unsettledClaims();
    return unsettled.isEmpty() ? plan : beside(claims.assumingActive(unsettled));
  }

  private Plan beside(OpenClaims claims) {
    ClusterState projected =
        AssumedResultWriter.of(claims, parameters)
            .map(this::read)
            .orElse(claims.underWay().present());
    Plan first = towards(Optional.empty(), projected, claims);
    Plan plan = first;
    for (int round = 0; round < MAX_LOOKS_AHEAD; round++) {
      Optional<RequiredPlacement> aim = NextMovePrediction.of(plan, this::read);
      if (aim.isEmpty()) {
        return plan;
      }
      plan = towards(aim, projected, claims);
    }
    return first;
  }

  private Plan towards(Optional<RequiredPlacement> aim, ClusterState cluster, OpenClaims claims) {
    Function<Optional<RequiredPlacement>, Plan> planner =
        wanted ->
            Plan.of(
                cluster,
                new Plan.Phases(
                    state ->
                        wanted
                            .map(one -> Preferences.towards(state, one))
                            .orElseGet(() -> Preferences.of(state)),
                    assigner,
                    actions -> OrderedActions.beside(claims, actions)));
    Plan plan = planner.apply(aim);
    Optional<RequiredPlacement> smaller =
        SurplusInstances.withoutRestarts(
            plan, aim.map(RequiredPlacement::subjects).orElse(ImmutableSet.of()));
    return smaller.isEmpty() ? plan : planner.apply(smaller);
  }

  /** Reads a CIB, and renumbers instances where {@code SurplusInstances} requires it. */
  private ClusterState read(Element cib) {
    ClusterState cluster = reader.apply(cib.without(ClusterState.NUMBERED_FIRST));
    return SurplusInstances.numberedFirst(cluster).map(reader).orElse(cluster);
  }

  /**
   * The migrations of resources that the plan only stops. A connection's migration is completed,
   * because the resources on its remote node can stop only through the connection.
   */
  private static List<Migration> pointless(LedgerEntriesForPlanning underWay, Plan plan) {
    LedgerNameResolver subjects = new LedgerNameResolver(plan.cluster());
    return underWay.migrations().stream()
        .filter(migration -> migration.entry(Task.MIGRATE_FROM).isEmpty())
        .filter(migration -> {
          Resource moved =
              subjects.on(migration.resource(), subjects.node(migration.target())).orElseThrow();
          return plan.ordered().isPlanned(moved, Task.STOP)
              && !plan.ordered().isPlanned(moved, Task.START)
              && !moved.isConnection()
              && !GuestsWithUnmanagedResources.isOccupied(plan.cluster(), moved);
        })
        .toList();
  }
}

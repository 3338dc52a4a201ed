package io.systole.scheduler.underway;

import io.systole.cib.graph.GraphDocument;
import io.systole.scheduler.Plan;
import io.systole.scheduler.state.ClusterState;
import io.systole.xml.Element;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;

/**
 * The plan that a DC runs. It assumes that each operation under way will succeed, and lets those
 * actions wait for it that depend on it. It also has the actions that earlier plans owe: the rest
 * of a migration, and the notifications after an operation.
 *
 * @param plan for the cluster as it will be when those operations have ended
 * @param graph that plan's graph, with the additions of {@link io.systole.cib.graph.LedgerMarks}
 */
public record LivePlan(Plan plan, GraphDocument graph) {
  /**
   * Plans for a CIB with the ledger that its status has.
   *
   * @param reader reads a CIB at the time of the plan
   */
  public static LivePlan of(Element given, Function<Element, ClusterState> reader) {
    return byRulesOfDc(given, cib -> sparing(cib, reader), LivePlan::plan);
  }

  /** Plans by the rules of a DC for a CIB without running operations. */
  public static Plan atRest(Element given, Function<Element, Plan> planner) {
    return byRulesOfDc(given, planner, plan -> plan);
  }

  /** Only a plan shows which machines would be stopped, so held guests cost a further one. */
  private static <T> T byRulesOfDc(
      Element given, Function<Element, T> planner, Function<T, Plan> plan) {
    Element cib = given.with(ClusterState.FOR_LIVE_PLAN, "true").without(ClusterState.HELD_GUESTS);
    Set<String> held = new TreeSet<>();
    T result = planner.apply(cib);
    while (held.addAll(HeldGuests.in(plan.apply(result)))) {
      result = planner.apply(cib.with(ClusterState.HELD_GUESTS, String.join(" ", held)));
    }
    return result;
  }

  private static LivePlan sparing(Element cib, Function<Element, ClusterState> reader) {
    LivePlan sparing = once(cib.with(ClusterState.SPARES_GUESTS, "true"), reader);
    return Guests.areReconnected(sparing.plan)
        ? sparing
        : once(cib.without(ClusterState.SPARES_GUESTS), reader);
  }

  private static LivePlan once(Element cib, Function<Element, ClusterState> reader) {
    ClusterState present = reader.apply(cib);
    UnderWay underWay = UnderWay.in(present);
    OpenClaims claims = OpenClaims.of(underWay);
    Plan plan = plan(underWay, claims, reader);
    List<Migration> pointless = pointless(underWay, plan);
    if (!pointless.isEmpty()) {
      underWay = underWay.abandoning(pointless);
      claims = OpenClaims.of(underWay);
      plan = plan(underWay, claims, reader);
    }
    GraphDraft graph = new GraphDraft(plan);
    Optional<OpenClaims> doubted = claims.beyondProbes(graph);
    if (doubted.isPresent()) {
      claims = doubted.get();
      graph = new GraphDraft(plan(underWay, claims, reader));
    }
    return new LivePlan(graph.plan(), new Adoption(underWay, claims, graph).graph());
  }

  /** A plan with Pacemaker's graph, for a client that keeps no ledger. */
  public static LivePlan plain(Plan plan) {
    return new LivePlan(plan, plan.graph());
  }

  private static Plan plan(
      UnderWay underWay, OpenClaims claims, Function<Element, ClusterState> reader) {
    return Plan.of(Projection.of(underWay, claims).map(reader).orElse(underWay.present()));
  }

  private static List<Migration> pointless(UnderWay underWay, Plan plan) {
    return underWay.migrations().stream().filter(migration -> migration.isPointless(plan)).toList();
  }
}

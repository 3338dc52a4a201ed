package io.systole.admin.plan;

import static com.google.common.collect.ImmutableList.toImmutableList;
import static com.google.common.collect.ImmutableSet.toImmutableSet;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Maps;
import com.google.common.collect.Sets;
import io.systole.admin.AdminException;
import io.systole.admin.cib.ActivePrimitives;
import io.systole.admin.cib.PlanForecast;
import io.systole.admin.cib.SavedCib;
import io.systole.admin.failover.DowntimeEstimator;
import io.systole.admin.failover.Estimate;
import io.systole.admin.failover.ExpectedDurations;
import io.systole.admin.progress.RunningOperation;
import io.systole.admin.view.CibQuestion;
import io.systole.admin.view.CibWithAclUser;
import io.systole.cib.graph.GraphDocument;
import io.systole.cib.graph.LedgerXmlNames;
import io.systole.scheduler.Plan;
import io.systole.scheduler.simulate.SimulationUntilStable;
import io.systole.scheduler.state.ClusterState;
import io.systole.scheduler.state.Node;
import io.systole.scheduler.state.Origin;
import io.systole.scheduler.state.Resource;
import io.systole.xml.Element;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The steps that the cluster would take after a change, compared with the steps without it.
 *
 * @param withChange false if only the present CIB was planned; all steps are then due anyway
 * @param underWay the running operations; the steps assume that these succeed
 * @param caused the steps that only the change makes necessary
 * @param dueAnyway the steps that the cluster takes with and without the change
 * @param dropped the steps that the change makes unnecessary
 * @param placements the resources that end on another node because of the change
 * @param outages the expected downtime of each service that the change interrupts temporarily
 * @param operations the total number of agent operations that the cluster would run
 */
public record PlanPreview(
    boolean withChange,
    ImmutableList<RunningOperation> underWay,
    ImmutableList<Step> caused,
    ImmutableList<Step> dueAnyway,
    ImmutableList<Step> dropped,
    ImmutableList<Placement> placements,
    ImmutableList<Outage> outages,
    long operations) {

  /** The expected time for which a service is down. */
  public record Outage(String service, Estimate time) {}

  /**
   * The final node of a resource without and with the change; empty if it runs nowhere.
   *
   * @param added whether the change adds the resource
   */
  public record Placement(
      String resource, boolean added, Optional<String> before, Optional<String> after) {}

  /** Compares the plans for the CIBs before and after a change. Both CIBs need a status. */
  public static PlanPreview of(
      Element cibBefore, Element cibAfter, long nowEpochSeconds, Origin origin) {
    return of(
        TransitionSequence.of(cibBefore, nowEpochSeconds, origin).plans(),
        TransitionSequence.of(cibAfter, nowEpochSeconds, origin).plans());
  }

  /** Compares the plans without and with a change. */
  public static PlanPreview of(Plan before, Plan after) {
    return of(List.of(before), List.of(after));
  }

  /** Compares the sequences of plans without and with a change. */
  public static PlanPreview of(List<Plan> before, List<Plan> after) {
    return of(before, after, steps(after));
  }

  static PlanPreview of(List<Plan> before, List<Plan> after, ImmutableSet<Step> with) {
    ImmutableSet<Step> without = steps(before);
    UnaryOperator<Step> explainer = Step.explainer(after);
    return new PlanPreview(
        true,
        underWay(before.getFirst()),
        Sets.difference(with, without).stream().map(explainer).collect(toImmutableList()),
        Sets.intersection(with, without).stream().map(explainer).collect(toImmutableList()),
        Sets.difference(without, with).stream()
            .map(Step.explainer(before))
            .collect(toImmutableList()),
        placements(before.getLast(), after.getLast()),
        outages(after, Sets.difference(with, without)),
        after.stream().mapToLong(PlanPreview::operations).sum());
  }

  /** Shows the steps of one plan, when there is no change to compare it with. */
  public static PlanPreview of(Plan plan) {
    return new PlanPreview(
        false,
        underWay(plan),
        ImmutableList.of(),
        Step.explained(plan),
        ImmutableList.of(),
        ImmutableList.of(),
        ImmutableList.of(),
        operations(plan));
  }

  /** The steps that the change causes and that interrupt a running service. */
  public List<Step> interruptions() {
    return caused.stream().filter(Step::interrupts).toList();
  }

  public List<String> lines() {
    return PlanText.lines(this);
  }

  /** Asks for the plan, optionally after a {@code <change>} that the user is allowed to make. */
  public record PlanQuestion(Optional<Element> change, Origin origin)
      implements CibQuestion<PlanPreview> {
    @Override
    public Class<PlanPreview> result() {
      return PlanPreview.class;
    }

    @Override
    public PlanPreview answer(CibWithAclUser view) throws AdminException {
      Element cib = view.whole();
      if (change.isEmpty()) {
        return new PlanFilter(view.visibility())
            .preview(PlanPreview.of(PlanForecast.plan(cib, SavedCib.now(cib), origin)));
      }
      CibWithAclUser after = view.changed(change.get());
      return new PlanFilter(view.visibility().plus(after.visibility()))
          .preview(PlanPreview.of(cib, after.whole(), SavedCib.now(cib), origin));
    }
  }

  private static ImmutableList<RunningOperation> underWay(Plan plan) {
    return RunningOperation.in(plan.cluster().cib(), plan.cluster());
  }

  static ImmutableSet<Step> steps(List<Plan> plans) {
    return plans.stream().flatMap(plan -> Step.of(plan).stream()).collect(toImmutableSet());
  }

  static long operations(Plan plan) {
    return plan.graph().synapses().stream()
        .map(GraphDocument.Synapse::action)
        .filter(LedgerXmlNames::isWork)
        .count();
  }

  private static ImmutableList<Outage> outages(List<Plan> plans, Set<Step> caused) {
    ClusterState cluster = plans.getFirst().cluster();
    List<Resource> interrupted =
        caused.stream()
            .filter(Step::interrupts)
            .flatMap(step -> Stream.ofNullable(cluster.resource(step.resource())))
            .map(Resource::outermost)
            .distinct()
            .toList();
    if (interrupted.isEmpty()) {
      return ImmutableList.of();
    }
    DowntimeEstimator times =
        new DowntimeEstimator(
            cluster, SimulationUntilStable.steps(plans, new ExpectedDurations(cluster)));
    return interrupted.stream()
        .flatMap(one -> times.ofInterruption(one).map(time -> new Outage(one.id(), time)).stream())
        .collect(toImmutableList());
  }

  private static ImmutableList<Placement> placements(Plan before, Plan after) {
    Map<String, Optional<String>> old = places(before);
    Map<String, Optional<String>> young = places(after);
    // The instances of an anonymous clone may change their numbers between transitions.
    Map<String, Set<Optional<String>>> oldNodes = anonymous(before, old);
    Map<String, Set<Optional<String>>> youngNodes = anonymous(after, young);
    Set<String> renumbered = Maps.difference(oldNodes, youngNodes).entriesInCommon().keySet();
    return young.entrySet().stream()
        .filter(place -> !renumbered.contains(ActivePrimitives.configuredId(place.getKey())))
        .filter(place -> !place.getValue().equals(old.get(place.getKey())))
        .map(place ->
            new Placement(
                place.getKey(),
                !old.containsKey(place.getKey()),
                old.getOrDefault(place.getKey(), Optional.empty()),
                place.getValue()))
        .collect(toImmutableList());
  }

  private static Map<String, Optional<String>> places(Plan plan) {
    Map<String, Optional<String>> places = new LinkedHashMap<>();
    for (Resource resource : plan.cluster().resources()) {
      if (resource.isPrimitive() && !resource.orphan()) {
        places.put(
            resource.id(), Optional.ofNullable(plan.assignment().node(resource)).map(Node::name));
      }
    }
    return places;
  }

  private static Map<String, Set<Optional<String>>> anonymous(
      Plan plan, Map<String, Optional<String>> places) {
    return plan.cluster().resources().stream()
        .filter(one -> one.anonymousInstance() && places.containsKey(one.id()))
        .collect(
            Collectors.groupingBy(
                Resource::configId,
                Collectors.mapping(
                    one -> places.getOrDefault(one.id(), Optional.empty()), Collectors.toSet())));
  }
}

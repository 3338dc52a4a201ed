package io.systole.admin.view;

import static com.google.common.collect.ImmutableList.toImmutableList;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.Maps;
import io.systole.admin.failover.Estimate;
import io.systole.admin.failover.Failover;
import io.systole.admin.problems.Problem;
import io.systole.admin.status.ClusterStatus;
import io.systole.admin.status.HealthReport;
import io.systole.admin.status.OwedStep;
import io.systole.admin.status.Progress;
import io.systole.admin.status.ResourceGraph;
import io.systole.admin.status.RunningOperation;
import io.systole.admin.status.ServiceStates;
import io.systole.admin.status.StatusReport;
import io.systole.admin.status.WaitingAction;
import io.systole.scheduler.health.HealthState;
import io.systole.scheduler.health.InstanceHealth;
import io.systole.xml.Element;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;

/** Removes hidden resources, nodes and values from states that were computed on the whole CIB. */
public record StatusFilter(Visibility visibility) {

  /** The sections that only list values come from the user's own part of the CIB. */
  public StatusReport report(StatusReport whole) {
    if (visibility.showsAll()) {
      return whole;
    }
    StatusReport own = StatusReport.ofPart(visibility.seen());
    return new StatusReport(
        status(whole.cluster()),
        whole.problems().stream()
            .filter(one -> visibility.showsState(one.subject()))
            .flatMap(one -> problem(one, own).stream())
            .collect(toImmutableList()),
        failovers(whole.failovers()),
        new HealthReport(
            health(whole.health().primitives()),
            own.health().unhealthyNodes(),
            whole.health().lacksFenceDevice()),
        progress(whole.progress()),
        keep(own.failCounts(), one -> visibility.shows(one.resource())),
        keep(own.bans(), whole.bans()::contains),
        keep(own.tickets(), whole.tickets()::contains),
        own.pendingRevert(),
        // The waiting operations may be those of hidden resources.
        own.changes().withoutWaiting(),
        whole.daemons());
  }

  public ImmutableList<Failover> failovers(List<Failover> whole) {
    return whole.stream()
        .filter(one -> visibility.showsState(one.service()))
        .map(one ->
            new Failover(
                one.service(),
                visibility.name(one.node()),
                one.to().stream().map(visibility::name).distinct().collect(toImmutableList()),
                one.outage().map(this::time),
                one.obstacle().map(visibility::text)))
        .collect(toImmutableList());
  }

  Estimate time(Estimate whole) {
    return new Estimate(
        whole.millis(),
        whole.detectionMillis(),
        whole.fencingMillis(),
        whole.unmeasured().stream().map(visibility::names).distinct().collect(toImmutableList()));
  }

  /** A problem that only quotes values stays if the user's own part has these values. */
  private Optional<Problem> problem(Problem one, StatusReport own) {
    Problem.Response response = one.response();
    boolean quotes =
        switch (one.kind()) {
          case CHANGES, UNHEALTHY, ON_TRIAL, DEVICE_TEST, STANDBY -> !visibility.showsCluster();
          default -> false;
        };
    Optional<String> summary =
        !quotes
            ? Optional.of(visibility.names(one.summary()))
            : switch (one.kind()) {
              case CHANGES ->
                  Optional.of(String.join(" ", own.changes().withoutWaiting().sentences()));
              case UNHEALTHY ->
                  own.health().unhealthyNodes().stream()
                      .filter(node -> node.node().equals(one.subject()))
                      .map(HealthReport.UnhealthyNode::sentence)
                      .findFirst();
              case STANDBY -> Optional.of(one.subject() + " is in standby");
              default -> Optional.of(visibility.text(one.summary()));
            };
    boolean mayAct =
        response.remedies().stream().allMatch(each -> visibility.shows(each.subject()));
    return summary
        .filter(text -> !text.isEmpty())
        .map(text ->
            new Problem(
                one.kind(),
                one.severity(),
                one.subject(),
                text,
                one.since(),
                one.cause().map(visibility::text),
                new Problem.Response(
                    response.reaction().map(visibility::names),
                    response.left().map(this::time),
                    response.advice().filter(_ -> mayAct).map(visibility::names),
                    mayAct ? response.remedies() : ImmutableList.of()),
                one.runbook().filter(this::isReadable)));
  }

  private boolean isReadable(String value) {
    return visibility
        .seen()
        .descendants()
        .anyMatch(one -> one.attribute("value", "").equals(value));
  }

  public ClusterStatus status(ClusterStatus whole) {
    if (visibility.showsAll()) {
      return whole;
    }
    ClusterStatus own = ClusterStatus.of(visibility.seen());
    return new ClusterStatus(
        whole.version(),
        whole.quorate(),
        whole.maintenanceMode(),
        whole.dc().map(visibility::name),
        ImmutableSortedMap.copyOf(
            Maps.transformValues(Maps.filterKeys(whole.nodes(), visibility::shows), this::node)),
        resources(own.resources(), whole),
        failures(whole.failures()),
        keep(own.deviceTests(), one -> visibility.shows(one.device())));
  }

  /** It has the constraints that the user can read, as far as they hold in the whole CIB. */
  public ResourceGraph graph(Element cib, long nowEpochSeconds) {
    ResourceGraph whole = ResourceGraph.of(cib, nowEpochSeconds);
    if (visibility.showsAll()) {
      return whole;
    }
    ResourceGraph own = ResourceGraph.of(visibility.seen(), nowEpochSeconds);
    ClusterStatus status = status(ClusterStatus.of(cib, nowEpochSeconds));
    return new ResourceGraph(
        status.nodes().values().asList(),
        status.resources(),
        keep(own.dependencies(), Set.copyOf(whole.dependencies())::contains),
        keep(own.locations(), Set.copyOf(whole.locations())::contains));
  }

  public ServiceStates services(ServiceStates whole) {
    return new ServiceStates(
        whole.services().stream()
            .filter(one -> visibility.shows(one.id()))
            .map(this::service)
            .collect(toImmutableList()),
        new PlanFilter(visibility).steps(whole.steps()));
  }

  public ImmutableList<ClusterStatus.Failure> failures(List<ClusterStatus.Failure> whole) {
    return keep(
        whole, one -> visibility.showsState(one.resource()) && visibility.shows(one.node()));
  }

  Progress progress(Progress whole) {
    return new Progress(
        running(whole.running()),
        whole.waiting().stream()
            .filter(one -> visibility.showsState(one.resource()))
            .map(one ->
                new WaitingAction(
                    one.resource(),
                    one.operation(),
                    visibility.name(one.node()),
                    one.waitsFor().stream().map(this::cause).distinct().collect(toImmutableList())))
            .collect(toImmutableList()),
        whole.duties().stream()
            .filter(one -> visibility.showsState(one.resource()))
            .map(one -> new OwedStep(one.resource(), one.operation(), visibility.name(one.node())))
            .collect(toImmutableList()));
  }

  ImmutableList<RunningOperation> running(List<RunningOperation> whole) {
    return keep(
        whole,
        one ->
            visibility.showsState(one.resource())
                && visibility.showsState(one.node())
                && one.migration().stream()
                    .allMatch(ends ->
                        visibility.shows(ends.source()) && visibility.shows(ends.target())));
  }

  private ImmutableList<InstanceHealth> health(List<InstanceHealth> whole) {
    return whole.stream()
        .filter(one -> visibility.shows(one.resource()))
        .map(this::primitive)
        .collect(toImmutableList());
  }

  private WaitingAction.Cause cause(WaitingAction.Cause one) {
    return new WaitingAction.Cause(
        one.kind(),
        one.resource().stream().allMatch(visibility::showsState)
            ? visibility.name(one.node())
            : Visibility.HIDDEN,
        one.resource().map(visibility::name),
        one.operation(),
        one.limit());
  }

  private ClusterStatus.Node node(ClusterStatus.Node one) {
    return visibility.showsState(one.name())
        ? one
        : new ClusterStatus.Node(
            one.id(),
            one.name(),
            ClusterStatus.Condition.UNKNOWN,
            false,
            Optional.empty(),
            Optional.empty());
  }

  /** The definitions are the user's, and the states those of the whole CIB. */
  private ImmutableList<ClusterStatus.Resource> resources(
      List<ClusterStatus.Resource> own, ClusterStatus whole) {
    return own.stream()
        .map(one -> {
          Optional<ClusterStatus.Resource> real =
              whole.resource(one.id()).filter(_ -> visibility.showsState(one.id()));
          return new ClusterStatus.Resource(
              one.id(),
              one.kind(),
              one.agent(),
              real.map(known -> places(known.active())).orElse(ImmutableSortedMap.of()),
              real.stream()
                  .flatMap(known -> known.uncleanOn().stream())
                  .map(visibility::name)
                  .distinct()
                  .collect(toImmutableList()),
              real.map(known -> running(known.underWay())).orElse(ImmutableList.of()),
              one.wanted(),
              resources(one.children(), whole),
              real.isEmpty());
        })
        .collect(toImmutableList());
  }

  private ServiceStates.Service service(ServiceStates.Service one) {
    boolean known = visibility.showsState(one.id());
    return new ServiceStates.Service(
        one.id(),
        one.kind(),
        one.fenceDevice(),
        known ? one.state() : ServiceStates.State.UNKNOWN,
        known && one.works(),
        health(one.primitives()),
        known ? places(one.places()) : ImmutableSortedMap.of());
  }

  private InstanceHealth primitive(InstanceHealth one) {
    boolean known = visibility.showsState(one.resource());
    return new InstanceHealth(
        one.resource(),
        visibility.name(one.service()),
        known ? one.state() : HealthState.UNKNOWN,
        one.limit(),
        one.wanted(),
        one.wantedPromoted(),
        one.instances().stream()
            .filter(_ -> known)
            .map(each ->
                new InstanceHealth.Instance(
                    visibility.name(each.node()), each.promoted(), each.condition()))
            .collect(toImmutableList()));
  }

  private <T> ImmutableSortedMap<String, T> places(Map<String, T> byNode) {
    TreeMap<String, T> shown = new TreeMap<>();
    byNode.forEach((node, value) -> shown.putIfAbsent(visibility.name(node), value));
    return ImmutableSortedMap.copyOfSorted(shown);
  }

  private static <T> ImmutableList<T> keep(List<T> all, Predicate<T> kept) {
    return all.stream().filter(kept).collect(toImmutableList());
  }
}

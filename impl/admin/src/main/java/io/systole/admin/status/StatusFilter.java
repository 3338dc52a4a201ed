package io.systole.admin.status;

import static com.google.common.collect.ImmutableList.toImmutableList;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.Maps;
import io.systole.admin.plan.PlanFilter;
import io.systole.admin.progress.ProgressFilter;
import io.systole.admin.view.AclVisibility;
import io.systole.scheduler.health.HealthState;
import io.systole.scheduler.health.InstanceHealth;
import io.systole.xml.Element;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;

/** Removes the resources, nodes and values that a user may not read from a cluster's status. */
public record StatusFilter(AclVisibility visibility) {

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

  /**
   * Builds the resource graph from the part of the CIB that the user may read. That part alone can
   * suggest dependencies or locations that the whole CIB does not have, so those are dropped.
   */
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

  public ImmutableList<InstanceHealth> health(List<InstanceHealth> whole) {
    return whole.stream()
        .filter(one -> visibility.shows(one.resource()))
        .map(this::primitive)
        .collect(toImmutableList());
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
              real.map(known -> new ProgressFilter(visibility).running(known.underWay()))
                  .orElse(ImmutableList.of()),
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

  public static <T> ImmutableList<T> keep(List<T> all, Predicate<T> kept) {
    return all.stream().filter(kept).collect(toImmutableList());
  }
}

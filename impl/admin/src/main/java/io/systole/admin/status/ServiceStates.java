package io.systole.admin.status;

import static com.google.common.collect.ImmutableList.toImmutableList;

import com.google.common.collect.Comparators;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableListMultimap;
import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.Multimaps;
import io.systole.admin.cib.ActivePrimitives;
import io.systole.admin.plan.Step;
import io.systole.kernel.Task;
import io.systole.scheduler.Plan;
import io.systole.scheduler.health.ClusterHealth;
import io.systole.scheduler.health.HealthState;
import io.systole.scheduler.health.InstanceHealth;
import io.systole.scheduler.simulate.Services;
import io.systole.scheduler.state.ClusterState;
import io.systole.scheduler.state.Node;
import io.systole.scheduler.state.Resource;
import io.systole.scheduler.state.ResourceStatus;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The state of each service, with its nodes and the steps that the cluster has yet to take. A
 * service is a top-level resource.
 *
 * @param steps the plan's steps, except those on resources that the CIB does not define
 */
public record ServiceStates(ImmutableList<Service> services, ImmutableList<Step> steps) {

  /** The state of a service. The constants are sorted by urgency, highest first. */
  public enum State {
    /** A primitive has more active or promoted instances than allowed. */
    TOO_MANY,
    /** The service does not work, and no planned step brings it back. */
    DOWN,
    /** The service does not work, and the cluster is about to start it. */
    STARTING,
    /** The service does not work, and this site lacks its ticket. */
    NO_TICKET,
    /** A part of the service has failed, is missing, or runs although it should not. */
    DEGRADED,
    /** The service is active, and the cluster is about to move, restart or stop a part. */
    CHANGING,
    /** A primitive of the service is unmanaged: the cluster neither starts nor stops it. */
    UNMANAGED,
    /** An administrator has stopped the service. */
    STOPPED,
    /** An administrator has stopped some members of the service. */
    PARTLY_STOPPED,
    RUNNING,
    /** The CIB has no status, or access lists hide the service's state. */
    UNKNOWN
  }

  /** The state of a service on one node. The constants are sorted by urgency, highest first. */
  public enum Activity {
    TOO_MANY,
    /** The service was active on the node when the node was lost. */
    LOST,
    FAILED,
    STOPPING,
    STARTING,
    MIGRATING,
    DEMOTING,
    PROMOTING,
    /** The plan puts the service on this node, but it is not active there yet. */
    PLANNED,
    /** Some members of the group are not active. */
    IN_PART,
    PROMOTED,
    UNPROMOTED,
    STARTED
  }

  /**
   * One service.
   *
   * @param kind such as {@code group}
   * @param works whether the service serves its clients now
   * @param places the service's state on each node, by node name
   */
  public record Service(
      String id,
      String kind,
      boolean fenceDevice,
      State state,
      boolean works,
      ImmutableList<InstanceHealth> primitives,
      ImmutableSortedMap<String, Activity> places) {

    public List<String> members() {
      return primitives.stream().map(InstanceHealth::resource).toList();
    }

    /** The primitives whose state differs from the configured one, the most urgent first. */
    public List<InstanceHealth> deviations() {
      return primitives.stream()
          .filter(one -> one.state().deviates())
          .sorted(Comparator.comparing(InstanceHealth::state))
          .toList();
    }
  }

  /** The services' states before {@code plan} runs, together with the plan's steps. */
  public static ServiceStates of(Plan plan) {
    return of(plan.cluster(), plan);
  }

  /** The services' states in a cluster. The result also lists the steps of the given plan. */
  public static ServiceStates of(ClusterState cluster, Plan plan) {
    return of(
        cluster,
        Step.explained(plan).stream()
            .filter(step -> step.kind() == Step.Kind.FENCE || top(cluster, step).isPresent())
            .collect(toImmutableList()));
  }

  /** The services' states in a cluster that has no planned steps. */
  public static ServiceStates atRest(ClusterState cluster) {
    return of(cluster, ImmutableList.of());
  }

  /** The services with an instance on a node. Fence devices are omitted. */
  public List<String> activeOn(String node) {
    return services.stream()
        .filter(one ->
            !one.fenceDevice && one.places.getOrDefault(node, Activity.PLANNED) != Activity.PLANNED)
        .map(Service::id)
        .toList();
  }

  /** The service that has this id, or that contains a primitive with this id. */
  public Optional<Service> around(String id) {
    return services.stream()
        .filter(one -> one.id().equals(id) || one.members().contains(id))
        .findFirst();
  }

  private static ServiceStates of(ClusterState cluster, ImmutableList<Step> steps) {
    ImmutableListMultimap<String, Step> byService =
        Multimaps.index(
            steps.stream().filter(step -> !step.blocked()).toList(),
            step -> top(cluster, step).map(Resource::id).orElse(""));
    ClusterHealth health = new ClusterHealth(cluster);
    boolean known = cluster.cib().child("status").filter(all -> all.size() > 1).isPresent();
    ImmutableList.Builder<Service> services = ImmutableList.builder();
    for (Resource top : cluster.topLevel()) {
      if (!top.orphan()) {
        List<Resource> parts = ActivePrimitives.primitives(top).toList();
        List<Step> own = byService.get(top.id());
        ImmutableList<InstanceHealth> primitives = health.primitives(top.id());
        services.add(
            new Service(
                top.id(),
                top.xml().name(),
                Services.isFencing(top),
                known ? state(parts, health.state(top.id()), primitives, own) : State.UNKNOWN,
                health.works(top),
                primitives,
                places(parts, primitives, own)));
      }
    }
    return new ServiceStates(services.build(), steps);
  }

  private static Optional<Resource> top(ClusterState cluster, Step step) {
    return Optional.ofNullable(cluster.resource(step.resource()))
        .map(Resource::outermost)
        .filter(top -> !top.orphan());
  }

  private static State state(
      List<Resource> parts, HealthState health, List<InstanceHealth> primitives, List<Step> steps) {
    List<ResourceStatus> all = parts.stream().map(Resource::status).toList();
    List<Activity> pending = all.stream().flatMap(one -> pending(one).stream()).toList();
    boolean starts = pending.contains(Activity.STARTING) || pending.contains(Activity.PROMOTING);
    if (health == HealthState.TOO_MANY) {
      return State.TOO_MANY;
    }
    if (health == HealthState.DOWN || health == HealthState.NO_TICKET) {
      if (steps.stream()
              .anyMatch(step -> step.kind() != Step.Kind.STOP && step.kind() != Step.Kind.DEMOTE)
          || starts) {
        return State.STARTING;
      }
      return health == HealthState.DOWN ? State.DOWN : State.NO_TICKET;
    }
    if (all.stream().anyMatch(ResourceStatus::failed)) {
      return State.DEGRADED;
    }
    if (!steps.isEmpty() || !pending.isEmpty()) {
      return State.CHANGING;
    }
    if (health.deviates()) {
      return State.DEGRADED;
    }
    if (health == HealthState.STOPPED) {
      return State.STOPPED;
    }
    if (all.stream().anyMatch(one -> !one.managed())) {
      return State.UNMANAGED;
    }
    return primitives.stream().anyMatch(one -> one.state() == HealthState.STOPPED)
        ? State.PARTLY_STOPPED
        : State.RUNNING;
  }

  private static ImmutableSortedMap<String, Activity> places(
      List<Resource> parts, List<InstanceHealth> primitives, List<Step> steps) {
    TreeMap<String, Activity> places = new TreeMap<>();
    for (Resource part : parts) {
      for (Node node : part.status().running()) {
        places.merge(node.name(), activity(part, node), Comparators::min);
      }
    }
    primitives.stream()
        .filter(one -> one.state() == HealthState.TOO_MANY)
        .flatMap(one -> one.instances().stream())
        .forEach(one -> places.put(one.node(), Activity.TOO_MANY));
    steps.forEach(step -> step.to().ifPresent(node -> places.putIfAbsent(node, Activity.PLANNED)));
    return ImmutableSortedMap.copyOfSorted(places);
  }

  private static Activity activity(Resource part, Node node) {
    if (!node.online()) {
      return Activity.LOST;
    }
    Activity settled =
        switch (StatusSummary.role(part)) {
          case FAILED -> Activity.FAILED;
          case PROMOTED -> Activity.PROMOTED;
          case UNPROMOTED -> Activity.UNPROMOTED;
          case STARTED -> Activity.STARTED;
        };
    Resource group = part.parent();
    if (group != null
        && group.isGroup()
        && group.children().stream().anyMatch(member -> member.status().running().isEmpty())) {
      settled = Comparators.min(settled, Activity.IN_PART);
    }
    return pending(part.status())
        .filter(one -> one == Activity.MIGRATING || node.equals(part.status().pendingNode()))
        .orElse(settled);
  }

  private static Optional<Activity> pending(ResourceStatus status) {
    return switch (Task.of(status.pendingTask())) {
      case START -> Optional.of(Activity.STARTING);
      case STOP -> Optional.of(Activity.STOPPING);
      case PROMOTE -> Optional.of(Activity.PROMOTING);
      case DEMOTE -> Optional.of(Activity.DEMOTING);
      case MIGRATE_TO, MIGRATE_FROM -> Optional.of(Activity.MIGRATING);
      default -> Optional.empty();
    };
  }
}

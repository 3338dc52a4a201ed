package io.systole.admin.rehearse;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.ImmutableSortedSet;
import com.google.common.collect.Maps;
import io.systole.admin.cib.ActivePrimitives;
import io.systole.admin.failover.DowntimeEstimator;
import io.systole.admin.failover.EngineQuorumAndTimeouts;
import io.systole.admin.failover.Estimate;
import io.systole.cib.history.OperationDurationSection;
import io.systole.cib.options.FailurePolicy;
import io.systole.kernel.Task;
import io.systole.scheduler.health.ClusterHealth;
import io.systole.scheduler.simulate.InjectedChanges;
import io.systole.scheduler.simulate.InjectedOperation;
import io.systole.scheduler.simulate.NodeStateXmlValues;
import io.systole.scheduler.simulate.Services;
import io.systole.scheduler.simulate.SimulationUntilStable;
import io.systole.scheduler.state.ClusterState;
import io.systole.scheduler.state.Node;
import io.systole.scheduler.state.Operation;
import io.systole.scheduler.state.OperationOptionResolver;
import io.systole.scheduler.state.Options;
import io.systole.scheduler.state.Resource;
import io.systole.scheduler.state.Role;
import io.systole.xml.Element;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Simulates one sequence of failures. A node that is lost or fenced does not return. */
final class FailureSimulation implements SimulationUntilStable.Conditions {
  private final SettledCluster stage;
  private final EngineQuorumAndTimeouts surroundings;
  private final List<InjectedOperation> failing = new ArrayList<>();
  private final Set<String> brokenDevices = new TreeSet<>();
  private final Set<String> unnoticed = new TreeSet<>();

  /** The services that are down because no monitor notices the loss of their remote node. */
  private final Set<String> stranded = new TreeSet<>();

  private ClusterState cluster;
  private ClusterState struck;
  private long noticedMillis;

  /**
   * The effect of the last failure.
   *
   * @param stopped the services that worked at first and do not work now
   * @param estimates the outage of each other service that was interrupted
   * @param causes the obstacles to a full recovery, such as a lack of quorum
   * @param steps the steps of the recovery, timed from the detection of the failure
   */
  record Result(
      ImmutableSortedSet<String> stopped,
      ImmutableSortedMap<String, Estimate> estimates,
      ImmutableList<String> causes,
      long noticedMillis,
      ImmutableList<SimulationUntilStable.Timed> steps) {

    ImmutableSortedMap<String, Long> outages() {
      return ImmutableSortedMap.copyOf(Maps.transformValues(estimates, Estimate::millis));
    }
  }

  FailureSimulation(
      SettledCluster stage, ClusterState cluster, EngineQuorumAndTimeouts surroundings) {
    this.surroundings = surroundings;
    this.stage = stage;
    this.cluster = cluster;
    this.struck = cluster;
  }

  @Override
  public ImmutableList<InjectedOperation> failures() {
    return ImmutableList.copyOf(failing);
  }

  @Override
  public boolean canFence(ClusterState now, String target) {
    return stage.timing().equipment().canFence(now, target, brokenDevices);
  }

  @Override
  public SimulationUntilStable.Took took(Element action) {
    SimulationUntilStable.Took once = stage.timing().took(action);
    String task = action.attribute("operation", "");
    boolean fails =
        failing.stream()
            .anyMatch(one ->
                one.task().equals(task)
                    && one.node().equals(action.attribute("on_node", ""))
                    && ActivePrimitives.configuredId(one.resource())
                        .equals(OperationDurationSection.CallKind.of(action).resource()));
    if (!fails) {
      return once;
    }
    FailurePolicy policy =
        FailurePolicy.ofOrder(task, 0, action.child("attributes").orElse(action).attributes());
    return new SimulationUntilStable.Took(
        once.millis() + policy.addedMillis(once.millis()), once.measured());
  }

  @Override
  public int places(String node) {
    return stage.timing().places(node);
  }

  static String unfenced(String node) {
    return node + " cannot be fenced";
  }

  ClusterState cluster() {
    return cluster;
  }

  /** The cluster's state between the last failure and the start of the recovery. */
  ClusterState struck() {
    return struck;
  }

  Result inject(Failure failure) {
    return inject(List.of(failure));
  }

  Result inject(List<Failure> failures) {
    ClusterState before = cluster;
    noticedMillis = 0;
    for (Failure failure : failures) {
      switch (failure.kind()) {
        case NODE_LOST -> lose(failure.subject());
        case DEVICE_BROKEN -> brokenDevices.add(failure.subject());
        case CRASHES -> crash(failure.subject(), "");
        case BROKEN_THERE -> crash(failure.subject(), Task.START.word());
        case CANNOT_STOP -> crash(failure.subject(), Task.STOP.word());
      }
    }
    struck = voted(cluster);
    Set<String> hit = Set.copyOf(Services.lost(before, cluster));
    SimulationUntilStable played = SimulationUntilStable.from(struck, this);
    // If the cluster lacks quorum after the recovery's fencings, simulate its reaction to that.
    ClusterState after = voted(played.cluster());
    cluster = after.quorate() ? after : SimulationUntilStable.from(after, this).cluster();
    Set<String> stopped = new TreeSet<>(Services.lost(stage.cluster(), cluster));
    stopped.addAll(unnoticed);
    stopped.addAll(stranded);
    Map<String, Estimate> outages = new TreeMap<>();
    DowntimeEstimator times = new DowntimeEstimator(cluster, played.steps());
    for (Resource service : cluster.topLevel()) {
      if (!stopped.contains(service.id()) && !Services.isFencing(service)) {
        (hit.contains(service.id())
                ? times.untilBack(service, noticedMillis)
                : times.ofInterruption(service))
            .ifPresent(time -> outages.put(service.id(), time));
      }
    }
    return new Result(
        ImmutableSortedSet.copyOf(stopped),
        ImmutableSortedMap.copyOf(outages),
        causes(played),
        noticedMillis,
        played.steps());
  }

  private void lose(String name) {
    Node node = cluster.node(name);
    if (node != null && node.isRemote()) {
      cluster
          .nodes()
          .forEach(host ->
              failing.add(new InjectedOperation(name, Task.START.word(), 0, host.name(), 1)));
      crash(name, "");
      if (unnoticed.contains(name)) {
        ClusterHealth left = new ClusterHealth(cluster, (_, place) -> place == node);
        node.running().stream()
            .map(Resource::outermost)
            .filter(service -> !left.works(service))
            .forEach(service -> stranded.add(service.id()));
      }
    } else if (node != null && node.online()) {
      noticedMillis = surroundings.detectionMillis();
      cluster =
          SimulationUntilStable.inject(
              cluster,
              new InjectedChanges(
                  "",
                  "",
                  ImmutableList.of(new InjectedChanges.NodeChange(NodeStateXmlValues.LOST, name)),
                  ImmutableList.of(),
                  ImmutableList.of()));
    }
  }

  /** Makes a resource's monitor fail. Later runs of {@code task} on the same node fail too. */
  private void crash(String id, String task) {
    Optional<Resource> found =
        cluster.resources().stream()
            .filter(resource ->
                resource.configId().equals(id)
                    && resource.status().running().stream().anyMatch(Node::online))
            .max(Comparator.comparing(resource -> resource.status().role()));
    if (found.isEmpty()) {
      return;
    }
    Resource victim = found.get();
    boolean promoted = victim.status().role() == Role.PROMOTED;
    OptionalLong interval =
        victim.operations().stream()
            .filter(operation ->
                Task.of(operation.name()) == Task.MONITOR
                    && operation.enabled()
                    && !new OperationOptionResolver(cluster).isPaused(victim, operation)
                    && promoted
                        == operation
                            .xml()
                            .attribute("role")
                            .flatMap(Role::parse)
                            .equals(Optional.of(Role.PROMOTED)))
            .mapToLong(Operation::intervalMillis)
            .filter(millis -> millis > 0)
            .min();
    if (interval.isEmpty()) {
      if (promoted || !victim.top().isClone()) {
        unnoticed.add(victim.top().id());
      }
      return;
    }
    String name = victim.anonymousInstance() ? id : victim.id();
    String node = victim.status().running().getFirst().name();
    noticedMillis = interval.getAsLong();
    if (!task.isEmpty()) {
      failing.add(new InjectedOperation(name, task, 0, node, 1));
    }
    cluster =
        SimulationUntilStable.inject(
            cluster,
            new InjectedChanges(
                "",
                "",
                ImmutableList.of(),
                ImmutableList.of(),
                ImmutableList.of(name + "_monitor_" + noticedMillis + "@" + node + "=1")));
  }

  private ClusterState voted(ClusterState now) {
    return surroundings
            .needed()
            .map(names -> names.stream().noneMatch(name -> isLost(now, name)))
            .orElseGet(() -> hasUsualQuorum(now))
        ? now
        : ClusterState.read(now.cib().with("have-quorum", "0"), now.now(), now.origin());
  }

  /**
   * Whether the simulated failures have taken this node down, so that its quorum vote is missing. A
   * node that was offline from the start is assumed to vote: its engine may still be running.
   */
  private boolean isLost(ClusterState now, String name) {
    Node node = now.node(name);
    return node != null && !node.online() && !stage.absent().contains(node.name());
  }

  /**
   * Whether the online nodes have quorum: a majority, or one of two. Also true if no more nodes are
   * offline than before the simulation, since a quorum device may be keeping that cluster quorate.
   */
  private boolean hasUsualQuorum(ClusterState now) {
    List<Node> members = now.nodes().stream().filter(Node::isMember).toList();
    long online = members.stream().filter(Node::online).count();
    return online == members.size() - stage.absent().size()
        || 2 * online > members.size()
        || (members.size() == 2 && online == 1);
  }

  private ImmutableList<String> causes(SimulationUntilStable played) {
    ImmutableList.Builder<String> causes = ImmutableList.builder();
    if (cluster.quorate() || cluster.noQuorumPolicy() == Options.NoQuorumPolicy.IGNORE) {
      cluster.nodes().stream()
          .filter(Node::unclean)
          .forEach(node -> causes.add(unfenced(node.name())));
    } else {
      causes.add("there is no quorum");
    }
    unnoticed.forEach(service -> causes.add("no monitor notices the failure of " + service));
    return (played.atRest() ? causes : causes.add("the cluster does not come to rest")).build();
  }
}

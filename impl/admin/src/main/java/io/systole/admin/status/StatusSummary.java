package io.systole.admin.status;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableListMultimap;
import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.Multimaps;
import io.systole.admin.cib.ActivePrimitives;
import io.systole.admin.progress.Progress;
import io.systole.admin.progress.RunningOperation;
import io.systole.admin.status.ClusterStatus.Condition;
import io.systole.admin.status.ClusterStatus.Failure;
import io.systole.admin.status.ClusterStatus.Node;
import io.systole.admin.status.ClusterStatus.Resource;
import io.systole.admin.status.ClusterStatus.Role;
import io.systole.cib.history.OperationDurationSection;
import io.systole.cib.history.RunningOperations;
import io.systole.cib.options.ClusterOption;
import io.systole.cib.upgrade.InMemoryCibUpgrade;
import io.systole.scheduler.state.ClusterState;
import io.systole.scheduler.state.Origin;
import io.systole.xml.Element;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Summarizes the state of a cluster, as the scheduler reads it, for a short display. */
public final class StatusSummary {

  private final Element cib;

  /** The cluster's state without running operations: a starting resource is not yet active. */
  private final ClusterState cluster;

  private final ImmutableList<RunningOperation> running;

  /** Maps a configured id to its resource, or to all instances if the resource is cloned. */
  private final ImmutableListMultimap<String, io.systole.scheduler.state.Resource> instances;

  public StatusSummary(Element cib, long nowEpochSeconds) {
    this.cib = cib;
    this.cluster =
        ClusterState.readPresent(
            RunningOperations.removed(InMemoryCibUpgrade.of(cib)), nowEpochSeconds, Origin.LIVE);
    this.running = RunningOperation.in(cib, cluster);
    this.instances =
        Multimaps.index(cluster.resources(), io.systole.scheduler.state.Resource::configId);
  }

  public Progress progress(List<String> missingControllers) {
    return Progress.of(cib, cluster, running, missingControllers);
  }

  /** The cluster's state including running operations, so a resource can appear as "starting". */
  public ClusterState present() {
    return RunningOperations.any(cib)
        ? ClusterState.readPresent(
            RunningOperations.asPending(InMemoryCibUpgrade.of(cib)), cluster.now(), Origin.LIVE)
        : cluster;
  }

  public Element cib() {
    return cib;
  }

  public ClusterState cluster() {
    return cluster;
  }

  /** The displayed name. Instances of an anonymous clone share their name and failures. */
  public static String name(io.systole.scheduler.state.Resource resource) {
    return resource.uniqueInstance() ? resource.id() : resource.configId();
  }

  public ClusterStatus read() {
    return new ClusterStatus(
        cib.attribute("admin_epoch", "0")
            + "."
            + cib.attribute("epoch", "0")
            + "."
            + cib.attribute("num_updates", "0"),
        cluster.quorate(),
        cluster.options().is(ClusterOption.MAINTENANCE_MODE),
        cluster.nodes().stream()
            .filter(node -> node.coordinator() && node.online())
            .map(io.systole.scheduler.state.Node::name)
            .findFirst(),
        nodes(),
        cib.at("configuration", "resources").stream()
            .flatMap(resources -> resources.children().stream())
            .flatMap(element -> resource(element).stream())
            .collect(ImmutableList.toImmutableList()),
        failures(),
        deviceTests(cluster));
  }

  static ImmutableList<FenceDeviceTest> deviceTests(ClusterState cluster) {
    Map<String, OperationDurationSection> sections = OperationDurationSection.all(cluster.cib());
    return cluster.resources().stream()
        .filter(resource -> resource.agent().standard().equals("stonith"))
        .map(io.systole.scheduler.state.Resource::configId)
        .distinct()
        .map(device -> FenceDeviceTest.read(device, cluster, sections))
        .collect(ImmutableList.toImmutableList());
  }

  private ImmutableSortedMap<String, Node> nodes() {
    TreeMap<String, Node> nodes = new TreeMap<>();
    for (io.systole.scheduler.state.Node node : cluster.nodes()) {
      Condition condition = condition(node);
      Optional<String> heldBack =
          node.attribute("fencing-hold").filter(_ -> condition == Condition.STANDBY);
      nodes.put(
          node.name(),
          new Node(node.id(), node.name(), condition, node.online(), heldBack, node.fault()));
    }
    return ImmutableSortedMap.copyOfSorted(nodes);
  }

  private static Condition condition(io.systole.scheduler.state.Node node) {
    if (node.unclean() && !node.unseen()) {
      return Condition.UNCLEAN;
    }
    if (!node.online()) {
      return Condition.OFFLINE;
    }
    if (node.pending()) {
      return Condition.PENDING;
    }
    if (node.maintenance()) {
      return Condition.MAINTENANCE;
    }
    return node.standby() || node.standbyOnFail() ? Condition.STANDBY : Condition.ONLINE;
  }

  private Optional<Resource> resource(Element element) {
    return switch (element.name()) {
      case "primitive" ->
          Optional.of(
              new Resource(
                  element.id(),
                  "primitive",
                  agent(element.id()),
                  active(element.id()),
                  uncleanOn(instances.get(element.id()).stream()),
                  underWay(element.id()),
                  wanted(element.id()),
                  ImmutableList.of(),
                  false));
      case "group", "clone", "bundle", "master" ->
          Optional.of(
              new Resource(
                  element.id(),
                  element.name(),
                  "",
                  element.is("bundle") ? hosts(element.id()) : ImmutableSortedMap.of(),
                  uncleanOn(element.is("bundle") ? containers(element.id()) : Stream.of()),
                  element.is("bundle") ? ofContainers(element.id()) : ImmutableList.of(),
                  wanted(element.id()),
                  element.children().stream()
                      .flatMap(child -> resource(child).stream())
                      .collect(ImmutableList.toImmutableList()),
                  false));
      default -> Optional.empty();
    };
  }

  private ImmutableList<RunningOperation> underWay(String id) {
    return running.stream()
        .filter(one -> ActivePrimitives.configuredId(one.resource()).equals(id))
        .collect(ImmutableList.toImmutableList());
  }

  private ImmutableList<RunningOperation> ofContainers(String bundle) {
    return containers(bundle)
        .flatMap(container -> underWay(container.configId()).stream())
        .collect(ImmutableList.toImmutableList());
  }

  private String agent(String id) {
    return instances.get(id).stream()
        .findFirst()
        .map(io.systole.scheduler.state.Resource::agent)
        .map(agent ->
            agent.standard()
                + ":"
                + (agent.provider().isEmpty() ? "" : agent.provider() + ":")
                + agent.type())
        .orElse("");
  }

  private Optional<String> wanted(String id) {
    return instances.get(id).stream().findFirst().flatMap(found -> found.meta("target-role"));
  }

  private ImmutableSortedMap<String, Role> active(String id) {
    TreeMap<String, Role> active = new TreeMap<>();
    for (io.systole.scheduler.state.Resource instance : instances.get(id)) {
      for (io.systole.scheduler.state.Node node : instance.status().running()) {
        if (node.online()) {
          active.put(node.name(), role(instance));
        }
      }
    }
    return ImmutableSortedMap.copyOfSorted(active);
  }

  private ImmutableSortedMap<String, Role> hosts(String bundle) {
    TreeMap<String, Role> hosts = new TreeMap<>();
    containers(bundle).forEach(container -> hosts.putAll(active(container.configId())));
    return ImmutableSortedMap.copyOfSorted(hosts);
  }

  private Stream<io.systole.scheduler.state.Resource> containers(String bundle) {
    return instances.get(bundle).stream().flatMap(one -> one.instances().stream());
  }

  private static ImmutableList<String> uncleanOn(
      Stream<io.systole.scheduler.state.Resource> resources) {
    return resources
        .flatMap(resource -> resource.status().running().stream())
        .filter(node -> node.unclean() && !node.online())
        .map(io.systole.scheduler.state.Node::name)
        .distinct()
        .sorted()
        .collect(ImmutableList.toImmutableList());
  }

  static Role role(io.systole.scheduler.state.Resource instance) {
    if (instance.status().failed()) {
      return Role.FAILED;
    }
    return switch (instance.status().role()) {
      case PROMOTED -> Role.PROMOTED;
      case UNPROMOTED -> Role.UNPROMOTED;
      case UNKNOWN, STOPPED, STARTED ->
          instance.top().promotable() ? Role.UNPROMOTED : Role.STARTED;
    };
  }

  private ImmutableList<Failure> failures() {
    return cluster.failedOperations().stream()
        .map(Failure.reader(cluster))
        .sorted(Comparator.comparing(Failure::node))
        .collect(ImmutableList.toImmutableList());
  }
}

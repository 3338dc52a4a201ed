package io.systole.scheduler.health;

import static com.google.common.collect.ImmutableList.toImmutableList;

import com.google.common.base.Suppliers;
import com.google.common.collect.Comparators;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableListMultimap;
import com.google.common.collect.Multimaps;
import io.systole.kernel.Task;
import io.systole.scheduler.health.InstanceHealth.Condition;
import io.systole.scheduler.health.InstanceHealth.Instance;
import io.systole.scheduler.state.ClusterState;
import io.systole.scheduler.state.Node;
import io.systole.scheduler.state.Resource;
import io.systole.scheduler.state.ResourceStatus;
import io.systole.scheduler.state.Role;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Computes resource health for status, console, incidents, metrics and waiting commands. */
public final class ClusterHealth {
  private final ClusterState cluster;
  private final WantedInstances wanted;
  private final BiPredicate<Resource, Node> lost;

  private final Supplier<ImmutableListMultimap<String, Resource>> byId;

  /**
   * @param cluster the cluster's state, with running operations recorded as pending
   */
  public ClusterHealth(ClusterState cluster) {
    this(cluster, (_, _) -> false);
  }

  /**
   * @param lost which instances count as lost on a node, although the CIB shows no loss yet
   */
  public ClusterHealth(ClusterState cluster, BiPredicate<Resource, Node> lost) {
    this.lost = lost;
    this.cluster = cluster;
    wanted = new WantedInstances(cluster);
    byId = Suppliers.memoize(() -> Multimaps.index(cluster.resources(), Resource::configId));
  }

  /** All configured primitives, and the deleted ones that are still active. */
  public ImmutableList<InstanceHealth> primitives() {
    return of(cluster.topLevel());
  }

  /** The primitives of the resource with this id in the configuration. */
  public ImmutableList<InstanceHealth> primitives(String id) {
    return of(byId.get().get(id));
  }

  /** The state of the resource with this configured id. An unknown id counts as stopped. */
  public HealthState state(String id) {
    List<Resource> instances = byId.get().get(id);
    HealthState worst =
        of(instances).stream()
            .map(InstanceHealth::state)
            .min(Comparator.naturalOrder())
            .orElse(HealthState.STOPPED);
    if (worst == HealthState.TOO_MANY || instances.stream().allMatch(this::isDisabled)) {
      return worst;
    }
    if (instances.stream().anyMatch(this::works)) {
      return Comparators.max(worst, HealthState.TOO_FEW);
    }
    return instances.stream()
            .flatMap(ClusterHealth::leaves)
            .anyMatch(one -> one.status().lacksTicket())
        ? HealthState.NO_TICKET
        : HealthState.DOWN;
  }

  /** Whether the configuration requires all parts of a resource to be stopped. */
  public boolean isDisabled(Resource resource) {
    return resource.isPrimitive()
        ? wanted.role(resource) == Role.STOPPED
        : serving(resource).stream().allMatch(this::isDisabled);
  }

  /** Whether a service's health depends on this primitive. False if disabled or a mere helper. */
  public boolean isNeeded(Resource primitive) {
    Resource top = primitive.outermost();
    return !isDisabled(primitive)
        && (top.isBundle() ? serving(top).contains(primitive.top()) : !primitive.implicit());
  }

  /** Whether the primitive's service needs a promoted instance. */
  public boolean needsPromotion(Resource primitive) {
    return wanted.role(primitive) == Role.PROMOTED;
  }

  /**
   * Whether a resource provides its service. A group needs all enabled members, a clone one
   * instance, and a promotable clone one promoted instance.
   */
  public boolean works(Resource resource) {
    return switch (resource.kind()) {
      case PRIMITIVE ->
          instances(resource)
              .anyMatch(one ->
                  one.condition() == Condition.WORKS
                      && (one.promoted() || !needsPromotion(resource)));
      case GROUP ->
          resource.children().stream().anyMatch(this::works)
              && resource.children().stream()
                  .allMatch(member -> isDisabled(member) || works(member));
      case CLONE, BUNDLE -> serving(resource).stream().anyMatch(this::works);
    };
  }

  /** The parts that provide the service: the resource inside a bundle, or else the instances. */
  private static List<Resource> serving(Resource collective) {
    Resource content = collective.isBundle() ? collective.content() : null;
    return content == null ? collective.instances() : List.of(content);
  }

  private ImmutableList<InstanceHealth> of(List<Resource> resources) {
    return Multimaps.asMap(
            Multimaps.index(
                resources.stream()
                    .flatMap(ClusterHealth::leaves)
                    .filter(one -> !one.outermost().orphan() || !one.status().running().isEmpty())
                    .iterator(),
                Resource::configId))
        .values()
        .stream()
        .map(this::primitive)
        .collect(toImmutableList());
  }

  private InstanceHealth primitive(List<Resource> instances) {
    Resource first = instances.getFirst();
    int count = wanted.count(first);
    InstanceHealth counted =
        new InstanceHealth(
            first.configId(),
            first.outermost().id(),
            HealthState.UNKNOWN,
            first.top().isClone() ? first.top().cloneMax() : 1,
            count,
            needsPromotion(first) ? Math.min(count, first.top().promotedMax()) : 0,
            instances.stream().flatMap(this::instances).collect(toImmutableList()));
    return counted.in(
        isTooMany(instances, counted.limit())
            ? HealthState.TOO_MANY
            : compared(counted, instances));
  }

  private static HealthState compared(InstanceHealth counted, List<Resource> instances) {
    if (counted.wanted() == 0) {
      return counted.instances().isEmpty() ? HealthState.STOPPED : HealthState.UNWANTED;
    }
    if (counted.working() == 0 || (counted.wantedPromoted() > 0 && counted.promoted() == 0)) {
      return instances.getFirst().status().lacksTicket() ? HealthState.NO_TICKET : HealthState.DOWN;
    }
    if (counted.working() < counted.wanted() || counted.promoted() < counted.wantedPromoted()) {
      return HealthState.TOO_FEW;
    }
    return counted.wantedPromoted() == 0 && counted.promoted() > 0
        ? HealthState.UNWANTED
        : HealthState.HEALTHY;
  }

  /** Whether too many instances are active or promoted. A maximum of 0 is not checked. */
  private static boolean isTooMany(List<Resource> instances, int limit) {
    List<Resource> active = instances.stream().filter(one -> copies(one) > 0).toList();
    int promotedMax = instances.getFirst().top().promotedMax();
    return active.stream().anyMatch(one -> !one.orphan() && copies(one) > 1)
        || (limit > 0 && active.size() > limit && !instances.getFirst().orphan())
        || (promotedMax > 0
            && active.stream().filter(one -> one.status().role() == Role.PROMOTED).count()
                > promotedMax);
  }

  /** The number of online nodes that run an instance. A live migration counts as one node. */
  private static long copies(Resource instance) {
    ResourceStatus status = instance.status();
    long nodes = status.running().stream().filter(Node::online).count();
    boolean migrates =
        status.partialMigrationTarget() != null || Task.of(status.pendingTask()).migrates();
    return migrates && nodes > 1 ? nodes - 1 : nodes;
  }

  private Stream<Instance> instances(Resource instance) {
    ResourceStatus status = instance.status();
    return status.running().stream()
        .map(node ->
            new Instance(
                node.name(),
                status.role() == Role.PROMOTED,
                isLost(instance, node) ? Condition.LOST : condition(status, node)));
  }

  /** Whether an instance on a node is lost. A guest node is lost with its container. */
  private boolean isLost(Resource instance, Node node) {
    Optional<Resource> container = Optional.ofNullable(node.connection()).map(Resource::container);
    return !node.online()
        || node.unclean()
        || isReconnecting(node)
        || lost.test(instance, node)
        || container
            .filter(one -> one.status().running().stream().anyMatch(host -> lost.test(one, host)))
            .isPresent();
  }

  /** Whether the node's failed connection is starting again, so the node only seems online. */
  private boolean isReconnecting(Node node) {
    Resource connection = node.connection();
    return connection != null
        && Task.of(connection.status().pendingTask()) == Task.START
        && cluster.failedOperations().stream().anyMatch(one -> one.resource() == connection);
  }

  /** Returns an instance's condition. A pending migration, reload or monitor counts as working. */
  private static Condition condition(ResourceStatus status, Node node) {

    if (status.failed()) {
      return Condition.FAILED;
    }
    return switch (Task.of(status.pendingTask())) {
      case START, STOP, PROMOTE, DEMOTE ->
          node.equals(status.pendingNode()) ? Condition.CHANGING : Condition.WORKS;
      default -> Condition.WORKS;
    };
  }

  private static Stream<Resource> leaves(Resource resource) {
    return resource.isPrimitive()
        ? Stream.of(resource)
        : resource.children().stream().flatMap(ClusterHealth::leaves);
  }
}

package io.systole.scheduler.health;

import com.google.common.base.Suppliers;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableListMultimap;
import com.google.common.collect.Multimaps;
import com.google.common.graph.Traverser;
import io.systole.cib.options.ClusterOption;
import io.systole.cib.options.ResourceOption;
import io.systole.cib.values.Score;
import io.systole.scheduler.preferences.Colocation;
import io.systole.scheduler.preferences.LocationScores;
import io.systole.scheduler.preferences.Preferences;
import io.systole.scheduler.preferences.ResourceDiscoveryModes;
import io.systole.scheduler.state.ClusterState;
import io.systole.scheduler.state.Node;
import io.systole.scheduler.state.Resource;
import io.systole.scheduler.state.Role;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Computes the configured role and number of instances. Failures do not change these values. */
final class WantedInstances {
  private final ClusterState cluster;
  private final boolean stopsAll;

  private final Supplier<ImmutableListMultimap<Resource, LocationScores.Entry>> locations;

  private final Supplier<Preferences> preferences;

  WantedInstances(ClusterState cluster) {
    this.cluster = cluster;
    stopsAll = cluster.options().is(ClusterOption.STOP_ALL_RESOURCES);
    locations =
        Suppliers.memoize(
            () -> Multimaps.index(LocationScores.of(cluster), one -> one.resource().outermost()));
    preferences = Suppliers.memoize(() -> Preferences.of(cluster));
  }

  /** The wanted role: stopped, started, or promoted if any instance should be promoted. */
  Role role(Resource primitive) {
    Role asked = primitive.meta("target-role").flatMap(Role::parse).orElse(Role.STARTED);
    if (stopsAll || primitive.orphan() || asked == Role.STOPPED) {
      return Role.STOPPED;
    }
    return asked != Role.UNPROMOTED && primitive.top().promotedMax() > 0
        ? Role.PROMOTED
        : Role.STARTED;
  }

  /**
   * The number of instances that a healthy service has. For a clone this is {@code clone-max}, or
   * fewer if the nodes not in standby cannot hold that many.
   *
   * <p>Without {@code clone-max}, only the nodes that constraints allow count. Even so, a
   * promotable clone still wants its primaries and one unpromoted instance.
   */
  int count(Resource primitive) {
    Resource clone = primitive.top();
    if (role(primitive) == Role.STOPPED) {
      return 0;
    }
    if (!clone.isClone()) {
      return 1;
    }
    if (clone.inReplica()) {
      return clone.cloneMax();
    }
    List<Node> nodes =
        cluster.nodes().stream()
            .filter(node ->
                !node.isReplica() && (!node.standby() || node.standbyOnFail() || node.held()))
            .filter(node -> node.isMember() || !primitive.isFenceDevice())
            .toList();
    long count = Math.min(clone.cloneMax(), (long) nodes.size() * clone.cloneNodeMax());
    if (clone.metaUsable(ResourceOption.CLONE_MAX).isEmpty()) {
      List<Resource> needed =
          ImmutableList.copyOf(Traverser.forGraph(this::primaries).breadthFirst(clone));
      long allowed =
          nodes.stream()
              .filter(
                  node -> needed.stream().allMatch(one -> allows(one, node) && !isTaken(one, node)))
              .limit(needed.stream().mapToLong(this::mostNodes).min().orElseThrow())
              .count();
      count = Math.min(count, Math.max(allowed * clone.cloneNodeMax(), clone.promotedMax() + 1L));
    }
    return (int) Math.max(1, count);
  }

  private List<Resource> primaries(Resource dependent) {
    return mandatory(dependent)
        .filter(one -> one.score() > 0)
        .map(one -> one.primary().outermost())
        .toList();
  }

  /** The colocations that decide where the instances of a resource may run. */
  private Stream<Colocation> mandatory(Resource dependent) {
    return preferences.get().dependsOn(dependent).stream()
        .filter(one -> one.mandatory() && one.dependentRole() != Role.PROMOTED);
  }

  private long mostNodes(Resource dependent) {
    return mandatory(dependent)
        .filter(one -> one.score() > 0 && one.byName())
        .mapToLong(one -> {
          Resource primary = one.primary().outermost();
          if (primary.isBundle()) {
            return Long.MAX_VALUE;
          }
          if (!primary.isClone()) {
            return 1;
          }
          return one.primaryRole() == Role.PROMOTED ? primary.promotedMax() : primary.cloneMax();
        })
        .min()
        .orElse(Long.MAX_VALUE);
  }

  private boolean isTaken(Resource dependent, Node node) {
    return mandatory(dependent)
        .filter(one -> one.score() < 0)
        .anyMatch(one ->
            one.primary()
                .primitives()
                .filter(part ->
                    one.primaryRole() != Role.PROMOTED || part.status().role() == Role.PROMOTED)
                .anyMatch(part -> part.status().running().contains(node)));
  }

  /** Whether locations allow the service on the node, ignoring an administrator's manual bans. */
  private boolean allows(Resource service, Node node) {
    ResourceDiscoveryModes discovery = preferences.get().discovery();
    if (discovery.isExclusive(service)
        && discovery.mode(service, node) != Preferences.Discovery.EXCLUSIVE) {
      return false;
    }
    return locations.get().get(service).stream()
        .filter(one -> one.node() == node && !one.promoted() && !one.id().startsWith("cli-ban-"))
        .map(LocationScores.Entry::score)
        .reduce(Score::add)
        .map(score -> score >= 0)
        .orElseGet(() ->
            cluster.options().is(ClusterOption.SYMMETRIC_CLUSTER)
                && preferences.get().allowed(service, node));
  }
}

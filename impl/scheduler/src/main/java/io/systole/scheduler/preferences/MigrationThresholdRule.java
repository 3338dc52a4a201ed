package io.systole.scheduler.preferences;

import static com.google.common.collect.ImmutableSet.toImmutableSet;

import io.systole.cib.values.Score;
import io.systole.scheduler.state.ClusterState;
import io.systole.scheduler.state.Node;
import io.systole.scheduler.state.Resource;
import java.util.Set;

/** A resource that failed too often on a node is banned from it. */
final class MigrationThresholdRule {

  private final PreferenceBuilder builder;

  MigrationThresholdRule(PreferenceBuilder builder) {
    this.builder = builder;
  }

  void apply() {
    ClusterState cluster = builder.cluster;
    for (Node node : cluster.nodes()) {
      if (!cluster.failCounts().anyOn(node)) {
        continue;
      }
      Set<String> cleared = clearedNames(node);
      for (Resource resource : cluster.resources()) {
        if (resource.isPrimitive()
            && !cluster.clearsFailCount(resource, node)
            && !cleared.contains(resource.nameOnNodes())) {
          apply(resource, node);
        }
      }
    }
  }

  /**
   * The resources whose fail counts a live plan clears on a node. They are matched by name, because
   * anonymous instances share one fail count and may get other numbers in each plan.
   */
  private Set<String> clearedNames(Node node) {
    ClusterState cluster = builder.cluster;
    return cluster.resources().stream()
        .filter(one -> cluster.isForLivePlan() && cluster.clearsFailCount(one, node))
        .map(Resource::nameOnNodes)
        .collect(toImmutableSet());
  }

  private void apply(Resource resource, Node node) {
    int threshold = resource.migrationThreshold();
    if (threshold == 0 || resource.status().ignoresFailure()) {
      return;
    }
    int count = count(resource, node);
    if (count > 0 && count >= threshold) {
      Resource banned = resource.anonymousInstance() ? resource.top() : resource;
      String name = resource.anonymousInstance() ? resource.configId() : resource.id();
      builder.add(
          banned,
          node,
          -Score.INFINITY,
          "",
          count >= Score.INFINITY
              ? name + " failed there in a way that allows no further try"
              : name
                  + " failed "
                  + Score.text(count)
                  + " times there, the limit is "
                  + Score.text(threshold));
    }
  }

  /** Returns the resource's fail count, plus the fail counts of the resources inside it. */
  private int count(Resource resource, Node node) {
    int count = builder.cluster.failCounts().effective(resource, node);
    for (Resource inside : resource.contents()) {
      count = Score.add(count, builder.cluster.failCounts().effective(inside, node));
    }
    return count;
  }
}

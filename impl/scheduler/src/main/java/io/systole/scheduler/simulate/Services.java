package io.systole.scheduler.simulate;

import com.google.common.collect.ImmutableSortedMap;
import io.systole.cib.history.RunningOperations;
import io.systole.cib.upgrade.EffectiveCib;
import io.systole.scheduler.Origin;
import io.systole.scheduler.health.ClusterHealth;
import io.systole.scheduler.state.ClusterState;
import io.systole.scheduler.state.Resource;
import io.systole.xml.Element;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;

/** The services of a cluster: its configured resources that are part of no other one. */
public final class Services {
  private Services() {}

  /** The state of a running cluster now. A starting resource is active, but does not work yet. */
  public static ClusterState present(Element cib) {
    return ClusterState.readPresent(
        RunningOperations.asPending(EffectiveCib.of(cib)),
        Instant.now().getEpochSecond(),
        Origin.LIVE);
  }

  /** Whether each service works, of those that an administrator has not stopped. */
  public static ImmutableSortedMap<String, Boolean> working(ClusterState cluster) {
    ClusterHealth health = new ClusterHealth(cluster);
    return cluster.topLevel().stream()
        .filter(service -> !health.isDisabled(service))
        .collect(
            ImmutableSortedMap.toImmutableSortedMap(
                Comparator.naturalOrder(), Resource::id, health::works, (first, _) -> first));
  }

  /**
   * Returns the services that work in the first state and not in the second. Fence devices are
   * omitted, because they need not run to be used.
   */
  public static List<String> lost(ClusterState before, ClusterState after) {
    ImmutableSortedMap<String, Boolean> later = working(after);
    return before.topLevel().stream()
        .filter(new ClusterHealth(before)::works)
        .filter(service -> !isFencing(service))
        .map(Resource::id)
        .filter(id -> !later.getOrDefault(id, true))
        .toList();
  }

  /** Whether a resource is a fence device, or a group or clone of nothing else. */
  public static boolean isFencing(Resource resource) {
    return resource.isPrimitive()
        ? resource.isFenceDevice()
        : resource.children().stream().allMatch(Services::isFencing);
  }
}

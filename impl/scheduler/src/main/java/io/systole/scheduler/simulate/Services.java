package io.systole.scheduler.simulate;

import com.google.common.collect.ImmutableSet;
import com.google.common.collect.ImmutableSortedMap;
import io.systole.cib.history.RunningOperations;
import io.systole.cib.resources.ActiveInstanceLimits;
import io.systole.cib.upgrade.InMemoryCibUpgrade;
import io.systole.scheduler.Plan;
import io.systole.scheduler.health.ClusterHealth;
import io.systole.scheduler.state.ClusterState;
import io.systole.scheduler.state.Origin;
import io.systole.scheduler.state.Resource;
import io.systole.xml.Element;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** Queries about a cluster's services, which are its outermost configured resources. */
public final class Services {
  private Services() {}

  /** Reads a live cluster's current state. A resource that is still starting does not work yet. */
  public static ClusterState present(Element cib) {
    return ClusterState.readPresent(
        RunningOperations.asPending(InMemoryCibUpgrade.of(cib)),
        Instant.now().getEpochSecond(),
        Origin.LIVE);
  }

  /** For each service that an administrator has not stopped: whether it works. */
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

  /** The configured ids of the primitives for which an operation is running or planned. */
  public static ImmutableSet<String> busy(Element cib, Plan plan) {
    Stream<String> planned =
        plan.graph().synapses().stream()
            .flatMap(synapse -> synapse.action().child("primitive").stream())
            .map(Element::id);
    return Stream.concat(
            RunningOperations.in(cib).stream().map(one -> one.call().resource()), planned)
        .map(ActiveInstanceLimits::configuredId)
        .collect(ImmutableSet.toImmutableSet());
  }

  /** Whether a resource is a fence device, or a group or clone with only fence devices. */
  public static boolean isFencing(Resource resource) {
    return resource.isPrimitive()
        ? resource.isFenceDevice()
        : resource.children().stream().allMatch(Services::isFencing);
  }
}

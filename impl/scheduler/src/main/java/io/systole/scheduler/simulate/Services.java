package io.systole.scheduler.simulate;

import com.google.common.collect.ImmutableSortedMap;
import io.systole.cib.history.RunningOperations;
import io.systole.cib.upgrade.EffectiveCib;
import io.systole.scheduler.Origin;
import io.systole.scheduler.state.ClusterState;
import io.systole.scheduler.state.Node;
import io.systole.scheduler.state.Resource;
import io.systole.scheduler.state.ResourceStatus;
import io.systole.scheduler.state.Role;
import io.systole.xml.Element;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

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
    return cluster.topLevel().stream()
        .filter(service -> !service.orphan() && !isDisabled(service))
        .collect(
            ImmutableSortedMap.toImmutableSortedMap(
                Comparator.naturalOrder(), Resource::id, Services::works, (first, _) -> first));
  }

  /**
   * Returns the services that work in the first state and not in the second. Fence devices are
   * omitted, because they need not run to be used.
   */
  public static List<String> lost(ClusterState before, ClusterState after) {
    ImmutableSortedMap<String, Boolean> later = working(after);
    return before.topLevel().stream()
        .filter(service -> works(service) && !isFencing(service))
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

  private static boolean isDisabled(Resource resource) {
    return resource.isPrimitive()
        ? resource.meta("target-role").flatMap(Role::parse).equals(Optional.of(Role.STOPPED))
        : resource.children().stream().allMatch(Services::isDisabled);
  }

  /** A service goes on working during a live migration, a reload and a monitor. */
  private static boolean changesRole(ResourceStatus status, Node node) {
    return switch (status.pendingTask()) {
      case "start", "stop", "promote", "demote" -> node.equals(status.pendingNode());
      default -> false;
    };
  }

  /** A group needs all members, a clone one instance, and a promotable one a promoted instance. */
  private static boolean works(Resource resource) {
    Resource content = resource.isBundle() ? resource.content() : null;
    return switch (resource.kind()) {
      case PRIMITIVE ->
          !resource.status().failed()
              && resource.status().running().stream()
                  .anyMatch(node ->
                      node.online() && !node.unclean() && !changesRole(resource.status(), node))
              && (!resource.top().promotable() || resource.status().role() == Role.PROMOTED);
      case GROUP ->
          resource.children().stream().allMatch(member -> isDisabled(member) || works(member));
      case CLONE, BUNDLE ->
          content == null
              ? resource.instances().stream().anyMatch(Services::works)
              : works(content);
    };
  }
}

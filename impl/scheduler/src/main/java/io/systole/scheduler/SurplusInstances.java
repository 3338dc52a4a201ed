package io.systole.scheduler;

import static com.google.common.collect.ImmutableSet.toImmutableSet;

import com.google.common.collect.Iterables;
import io.systole.kernel.Task;
import io.systole.scheduler.preferences.RequiredPlacement;
import io.systole.scheduler.preferences.StateAfterDuties;
import io.systole.scheduler.state.ClusterState;
import io.systole.scheduler.state.Node;
import io.systole.scheduler.state.Resource;
import io.systole.scheduler.state.Role;
import io.systole.xml.Element;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Handles clones that run more instances than {@code clone-max} allows. For example, the limit was
 * lowered, but unmanaged instances can't be stopped. A surplus managed instance may keep running,
 * but is not started again after a stop.
 */
final class SurplusInstances {
  private SurplusInstances() {}

  /**
   * Gives the lowest numbers to the partly unmanaged instances of a cloned group. The scheduler
   * stops the instances with the highest numbers to meet {@code clone-max}. A partly unmanaged
   * instance would stop only in part, and a later plan would start that part again. Clones without
   * this problem keep their numbers, since renumbering would stop different instances.
   *
   * @return the CIB with an attribute that requests the new numbering; empty if none is needed
   */
  static Optional<Element> numberedFirst(ClusterState cluster) {
    Set<String> places =
        cluster.topLevel().stream()
            .filter(clone -> clone.isClone() && !clone.unique() && hasPartlyStuckSurplus(clone))
            .flatMap(Resource::primitives)
            .filter(SurplusInstances::isStuck)
            .flatMap(one ->
                one.status().running().stream()
                    .filter(node -> one.needsFencing() || (node.online() && !node.unclean()))
                    .map(node -> one.top().id() + "=" + node.name()))
            .collect(toImmutableSet());
    return Optional.of(places)
        .filter(_ -> !places.isEmpty())
        .map(_ -> cluster.cib().with(ClusterState.NUMBERED_FIRST, String.join(" ", places)));
  }

  private static boolean hasPartlyStuckSurplus(Resource clone) {
    return clone.children().stream()
        .anyMatch(one ->
            one.orphan()
                && hasStuckPart(one)
                && one.primitives().anyMatch(part -> part.status().managed()));
  }

  /**
   * Returns the plan's placement without the starts that would exceed {@code clone-max}. Such
   * starts arise when unmanaged instances keep running, and so already use up the limit.
   *
   * @param subjects the names of further resources that must keep their planned nodes
   * @return empty if the plan has no such start
   */
  static Optional<RequiredPlacement> withoutRestarts(Plan plan, Set<String> subjects) {
    Set<Resource> surplus =
        plan.cluster().topLevel().stream()
            .filter(clone -> clone.isClone() && !clone.unique())
            .flatMap(clone -> restarted(plan, clone))
            .flatMap(Resource::primitives)
            .collect(toImmutableSet());
    if (surplus.isEmpty()) {
      return Optional.empty();
    }
    RequiredPlacement aim =
        new RequiredPlacement(new TreeSet<>(subjects), StateAfterDuties.empty());
    surplus.forEach(one -> aim.subjects().add(one.top().nameOnNodes()));
    for (Resource one : Iterables.filter(plan.cluster().resources(), Resource::isPrimitive)) {
      Node node = plan.assignment().node(one);
      if (node != null && !surplus.contains(one)) {
        aim.outcome().add(one, node, plan.assignment().nextRole(one) == Role.PROMOTED);
      }
    }
    return Optional.of(aim);
  }

  private static Stream<Resource> restarted(Plan plan, Resource clone) {
    long active =
        clone.children().stream()
            .filter(one -> plan.assignment().location(one) != null || hasStuckPart(one))
            .count();
    return clone.children().stream()
        .filter(one -> !hasStuckPart(one))
        .filter(instance ->
            instance
                .primitives()
                .limit(1)
                .anyMatch(one -> plan.ordered().isPlanned(one, Task.START)))
        .limit(Math.max(0, active - clone.cloneMax()));
  }

  private static boolean hasStuckPart(Resource instance) {
    return instance.primitives().anyMatch(SurplusInstances::isStuck);
  }

  private static boolean isStuck(Resource primitive) {
    return !primitive.status().managed() && !primitive.status().running().isEmpty();
  }
}

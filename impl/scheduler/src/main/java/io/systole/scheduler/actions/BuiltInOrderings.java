package io.systole.scheduler.actions;

import static io.systole.scheduler.preferences.OrderingRelation.FIRST_IMPLIES_SAME_NODE_THEN;
import static io.systole.scheduler.preferences.OrderingRelation.FIRST_IMPLIES_THEN;
import static io.systole.scheduler.preferences.OrderingRelation.FIRST_IMPLIES_THEN_GRAPHED;
import static io.systole.scheduler.preferences.OrderingRelation.IF_ON_SAME_NODE;
import static io.systole.scheduler.preferences.OrderingRelation.IF_ON_SAME_NODE_OR_TARGET;
import static io.systole.scheduler.preferences.OrderingRelation.IF_REQUIRED_ON_SAME_NODE;
import static io.systole.scheduler.preferences.OrderingRelation.INTERMEDIATE_STOP;
import static io.systole.scheduler.preferences.OrderingRelation.ORDERED;
import static io.systole.scheduler.preferences.OrderingRelation.PROMOTED_THEN_IMPLIES_FIRST;
import static io.systole.scheduler.preferences.OrderingRelation.THEN_CANCELS_FIRST;
import static io.systole.scheduler.preferences.OrderingRelation.THEN_IMPLIES_FIRST;
import static io.systole.scheduler.preferences.OrderingRelation.THEN_IMPLIES_FIRST_GRAPHED;
import static io.systole.scheduler.preferences.OrderingRelation.UNRUNNABLE_FIRST_BLOCKS;

import com.google.common.collect.ImmutableList;
import io.systole.cib.history.Duty;
import io.systole.cib.options.ResourceOption;
import io.systole.cib.values.Score;
import io.systole.kernel.Task;
import io.systole.scheduler.preferences.Colocation;
import io.systole.scheduler.preferences.Duties;
import io.systole.scheduler.state.Node;
import io.systole.scheduler.state.Resource;
import io.systole.scheduler.state.Role;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The orderings that follow from the kinds of resources and from how they are nested. */
final class BuiltInOrderings {

  private static final int ORDER = Ordering.bits(ORDERED);
  private static final int BLOCKS = Ordering.bits(UNRUNNABLE_FIRST_BLOCKS);
  private static final int SHOWS_FIRST = Ordering.bits(THEN_IMPLIES_FIRST_GRAPHED);
  private static final int SHOWS_THEN = Ordering.bits(FIRST_IMPLIES_THEN_GRAPHED);
  private static final int COMPLETES =
      Ordering.bits(UNRUNNABLE_FIRST_BLOCKS, FIRST_IMPLIES_THEN, FIRST_IMPLIES_THEN_GRAPHED);
  private static final int RAISES = Ordering.bits(FIRST_IMPLIES_THEN, UNRUNNABLE_FIRST_BLOCKS);

  private final ActionsBuilder actions;
  private final Unfencing unfencing;
  private final ContainerOrderings containers;
  private final BundleOrderings bundles;

  BuiltInOrderings(ActionsBuilder actions) {
    this.actions = actions;
    this.unfencing = new Unfencing(actions);
    this.containers = new ContainerOrderings(actions);
    this.bundles = new BundleOrderings(actions);
  }

  void add() {
    actions.cluster.topLevel().forEach(this::add);
    for (Resource resource : actions.cluster.resources()) {
      for (Colocation colocation : actions.preferences.dependsOn(resource)) {
        if (colocation.score() <= -Score.INFINITY) {
          apart(
              resource, colocation.dependentRole(), colocation.primary(), colocation.primaryRole());
          apart(
              colocation.primary(), colocation.primaryRole(), resource, colocation.dependentRole());
        }
      }
    }
  }

  /** Keeps two resources apart: one must leave a node before the other arrives there. */
  private void apart(Resource leaving, Role left, Resource coming, Role gained) {
    for (Task down : losing(left)) {
      for (Task up : gaining(gained)) {
        actions.order(leaving, down, coming, up, Ordering.bits(IF_REQUIRED_ON_SAME_NODE));
      }
    }
  }

  private static List<Task> losing(Role role) {
    return switch (role) {
      case PROMOTED -> List.of(Task.DEMOTE);
      case UNPROMOTED -> List.of(Task.STOP, Task.PROMOTE);
      case UNKNOWN, STOPPED, STARTED -> List.of(Task.STOP);
    };
  }

  private static List<Task> gaining(Role role) {
    return switch (role) {
      case PROMOTED -> List.of(Task.PROMOTE);
      case UNPROMOTED -> List.of(Task.START, Task.DEMOTE);
      case UNKNOWN, STOPPED, STARTED -> List.of(Task.START);
    };
  }

  private void add(Resource resource) {
    switch (resource.kind()) {
      case PRIMITIVE -> addPrimitive(resource);
      case GROUP -> addGroup(resource);
      case CLONE -> addClone(resource);
      case BUNDLE -> {
        // Order the parts first, so that their starts exist before the bundle's orderings name
        // them. A missing start would get a placeholder, which would not wait for any stop.
        resource.children().forEach(this::add);
        bundles.add(resource);
      }
    }
  }

  private void addPrimitive(Resource resource) {
    containers.add(resource);
    if (!actions.assignment.managed(resource)) {
      return;
    }
    actions.order(
        resource,
        Task.STOP,
        resource,
        Task.START,
        Ordering.bits(ORDERED, FIRST_IMPLIES_THEN, INTERMEDIATE_STOP));
    boolean roles = resource.top().promotable();
    if (roles || actions.role(resource).compareTo(Role.UNPROMOTED) > 0) {
      actions.order(
          resource, Task.DEMOTE, resource, Task.STOP, Ordering.bits(PROMOTED_THEN_IMPLIES_FIRST));
      // In a live plan, a restart of a primary also requires its promotion. This differs from
      // Pacemaker, where a group's member may stay unpromoted after a restart.
      boolean returns =
          actions.cluster.isForLivePlan() && actions.nextRole(resource) == Role.PROMOTED;
      actions.order(resource, Task.START, resource, Task.PROMOTE, returns ? RAISES : BLOCKS);
    }
    actions.order(
        resource,
        Task.DELETE,
        resource,
        Task.MONITOR,
        Ordering.bits(IF_ON_SAME_NODE, THEN_CANCELS_FIRST));
    if (!actions.cluster.unfencingDevices().isEmpty()
        && !resource.isFenceDevice()
        && resource.requires() == Resource.Requires.UNFENCING) {
      addUnfencing(resource);
    }
    if (!actions.cluster.options().placementStrategy().equals("default")
        && resource.loaded().xml().child("utilization").isPresent()) {
      addLoads(resource);
    }
  }

  private void addLoads(Resource resource) {
    for (Node node : resource.status().running()) {
      Action freed = freed(node);
      actions.order(
          Ordering.End.of(resource, Task.STOP),
          Ordering.End.only(freed),
          IF_ON_SAME_NODE_OR_TARGET);
    }
    for (Node node : actions.cluster.nodes()) {
      if (!actions.assignment.scores(resource).has(node.index())) {
        continue;
      }
      for (Task task : List.of(Task.START, Task.MIGRATE_TO)) {
        actions.order(
            Ordering.End.only(freed(node)),
            Ordering.End.of(resource, task),
            IF_ON_SAME_NODE_OR_TARGET);
      }
    }
  }

  private Action freed(Node node) {
    String name = "load_stopped_" + node.name();
    Action freed = actions.action(Action.Name.point(name, name), node, false);
    freed.pseudo = true;
    return freed;
  }

  private void addUnfencing(Resource resource) {
    for (Node node : actions.cluster.nodes()) {
      if (!actions.assignment.scores(resource).has(node.index())) {
        continue;
      }
      Action unfence = unfencing.action(node);
      actions.order(
          Ordering.End.of(resource, Task.STOP),
          Ordering.End.only(unfence),
          ORDERED,
          IF_ON_SAME_NODE);
      actions.order(
          Ordering.End.only(unfence),
          Ordering.End.of(resource, Task.START),
          FIRST_IMPLIES_SAME_NODE_THEN,
          IF_ON_SAME_NODE);
    }
  }

  private void addGroup(Resource group) {
    actions.order(group, Task.STOP, group, Task.STOPPED, BLOCKS);
    actions.order(group, Task.STOPPED, group, Task.START, ORDER);
    actions.order(group, Task.START, group, Task.STARTED, BLOCKS);
    boolean ordered = group.metaIs(ResourceOption.ORDERED, true);
    boolean promotable = group.top().promotable();
    Resource previous = null;
    Resource lastActive = null;
    for (Resource member : group.children()) {
      add(member);
      addMember(group, member, previous, new GroupTraits(ordered, promotable));
      boolean active = !member.status().running().isEmpty();
      if (active) {
        boolean gap =
            ordered
                && previous != null
                && previous.status().running().isEmpty()
                && lastActive != null;
        if (gap && lastActive != null) {
          actions.order(member, Task.STOP, lastActive, Task.STOP, ORDER);
        }
        lastActive = member;
      }
      previous = member;
    }
  }

  private record GroupTraits(boolean ordered, boolean promotable) {}

  private void addMember(
      Resource group, Resource member, @Nullable Resource previous, GroupTraits traits) {
    int down = SHOWS_FIRST;
    int downDone = SHOWS_THEN;
    if (previous == null && traits.ordered) {
      down |= ORDER;
      downDone |= Ordering.bits(FIRST_IMPLIES_THEN);
    }
    if (traits.promotable) {
      actions.order(group, Task.DEMOTE, member, Task.DEMOTE, down);
      actions.order(member, Task.DEMOTE, group, Task.DEMOTED, downDone);
      actions.order(member, Task.PROMOTE, group, Task.PROMOTED, COMPLETES);
      actions.order(group, Task.PROMOTE, member, Task.PROMOTE, SHOWS_FIRST);
    }
    actions.order(group, Task.STOP, member, Task.STOP, down);
    actions.order(member, Task.STOP, group, Task.STOPPED, downDone);
    actions.order(group, Task.START, member, Task.START, SHOWS_FIRST);
    actions.order(member, Task.START, group, Task.STARTED, COMPLETES);
    if (!traits.ordered) {
      int flags = ORDER | BLOCKS | SHOWS_FIRST;
      actions.order(group, Task.START, member, Task.START, flags);
      if (traits.promotable) {
        actions.order(group, Task.PROMOTE, member, Task.PROMOTE, flags);
      }
    } else if (previous != null) {
      follow(previous, member, traits.promotable);
      if (actions.cluster.isForLivePlan() && member.top().isClone()) {
        awaitProbes(group, member);
      }
    }
  }

  /**
   * In a cloned group [A, B], makes B's stop or demotion wait for A's probe. After a clean-up, A
   * looks stopped, so the plan would restart B to start A first. The probe can show in time that A
   * runs. Remote nodes are skipped, because there the wait could become a deadlock.
   */
  private void awaitProbes(Resource group, Resource member) {
    Node node = member.status().onlyRunning();
    if (node == null || !node.isMember() || node != actions.assignment.node(member)) {
      return;
    }
    for (Resource earlier : group.children().subList(0, group.children().indexOf(member))) {
      if (earlier.status().running().isEmpty()) {
        for (Task task : List.of(Task.DEMOTE, Task.STOP)) {
          actions.order(earlier, Task.MONITOR, member, task, Ordering.bits(IF_ON_SAME_NODE));
        }
      }
    }
  }

  private void follow(Resource previous, Resource member, boolean promotable) {
    actions.order(previous, Task.START, member, Task.START, RAISES);
    actions.order(
        member, Task.STOP, previous, Task.STOP, Ordering.bits(ORDERED, INTERMEDIATE_STOP));
    if (!member.status().running().isEmpty() && previous.status().running().isEmpty()) {
      // A group starts in sequence. So this member must stop until the earlier one has started.
      actions.order(
          member,
          Task.STOP,
          previous,
          Task.START,
          Ordering.bits(THEN_IMPLIES_FIRST, UNRUNNABLE_FIRST_BLOCKS));
    }
    if (promotable
        && actions.cluster.isForLivePlan()
        && member.status().role() == Role.PROMOTED
        && previous.status().role() != Role.PROMOTED) {
      // A group is promoted in sequence. So demote this member, promote the earlier member, and
      // then promote this member again.
      actions.order(
          member, Task.DEMOTE, member, Task.PROMOTE, Ordering.bits(PROMOTED_THEN_IMPLIES_FIRST));
      actions.order(member, Task.DEMOTE, previous, Task.PROMOTE, Ordering.bits(ORDERED));
    }
    if (promotable) {
      actions.order(previous, Task.PROMOTE, member, Task.PROMOTE, RAISES);
      // In a group [A, B], a live plan demotes B whenever it demotes A. Pacemaker differs: it skips
      // B's demotion, and only repeats B's promotion.
      int implied =
          actions.cluster.isForLivePlan() ? Ordering.bits(PROMOTED_THEN_IMPLIES_FIRST) : 0;
      actions.order(member, Task.DEMOTE, previous, Task.DEMOTE, ORDER | implied);
    }
  }

  private void addClone(Resource clone) {
    boolean promotable = clone.promotable();
    actions.order(clone, Task.STOPPED, clone, Task.START, ORDER);
    actions.order(clone, Task.START, clone, Task.STARTED, BLOCKS);
    actions.order(clone, Task.STOP, clone, Task.STOPPED, BLOCKS);
    List<Resource> instances = new ArrayList<>(actions.assignment.children(clone));
    if (clone.ordered()) {
      instances.sort(Comparator.comparingInt(Resource::instance));
    }
    List<Resource> starting = asOwed(instances, Duty.Kind.START);
    List<Resource> stopping = asOwed(instances, Duty.Kind.STOP);
    for (int i = 0; i < instances.size(); i++) {
      Resource instance = instances.get(i);
      add(instance);
      actions.order(clone, Task.START, instance, Task.START, BLOCKS | SHOWS_FIRST);
      actions.order(instance, Task.START, clone, Task.STARTED, SHOWS_THEN);
      actions.order(clone, Task.STOP, instance, Task.STOP, SHOWS_FIRST);
      actions.order(instance, Task.STOP, clone, Task.STOPPED, SHOWS_THEN);
      // In a cloned group, the end of the clone's start or stop waits directly for each member.
      // Waiting for the group is not enough: if one member is blocked, the group's end is not in
      // the graph.
      for (Resource member :
          actions.cluster.isForLivePlan() ? instance.children() : List.<Resource>of()) {
        actions.order(member, Task.START, clone, Task.STARTED, ORDER);
        actions.order(member, Task.STOP, clone, Task.STOPPED, ORDER);
      }
      for (int j = i + 1; clone.ordered() && j < instances.size(); j++) {
        actions.order(starting.get(i), Task.START, starting.get(j), Task.START, ORDER);
        actions.order(stopping.get(j), Task.STOP, stopping.get(i), Task.STOP, ORDER);
      }
    }
    if (promotable) {
      addPromotable(clone, instances);
    }
  }

  /**
   * Sorts an ordered clone's instances by the sequence of their duties. A recovery thus keeps the
   * sequence that it began with, even if the instance numbers have changed since.
   */
  private List<Resource> asOwed(List<Resource> instances, Duty.Kind task) {
    Duties duties = actions.preferences.duties();
    if (instances.isEmpty() || !instances.getFirst().top().ordered()) {
      return instances;
    }
    ToIntFunction<Resource> place =
        instance ->
            instance
                .primitives()
                .flatMapToInt(one ->
                    (task == Duty.Kind.START
                            ? Stream.ofNullable(actions.assignment.node(one))
                            : one.status().running().stream())
                        .mapToInt(node -> duties.place(one, task, node)))
                .max()
                .orElse(-1);
    return ImmutableList.sortedCopyOf(Comparator.comparingInt(place), instances);
  }

  private void addPromotable(Resource clone, List<Resource> instances) {
    RoleOrderings.add(actions, clone);
    Resource previous = null;
    for (Resource instance : instances) {
      actions.order(clone, Task.PROMOTE, instance, Task.PROMOTE, SHOWS_FIRST);
      actions.order(instance, Task.PROMOTE, clone, Task.PROMOTED, SHOWS_THEN);
      actions.order(instance, Task.DEMOTE, instance, Task.PROMOTE, ORDER);
      actions.order(clone, Task.DEMOTE, instance, Task.DEMOTE, SHOWS_FIRST);
      actions.order(instance, Task.DEMOTE, clone, Task.DEMOTED, SHOWS_THEN);
      if (clone.ordered() && previous != null) {
        actions.order(previous, Task.PROMOTE, instance, Task.PROMOTE, ORDER);
        actions.order(instance, Task.DEMOTE, previous, Task.DEMOTE, ORDER);
      }
      previous = instance;
    }
  }
}

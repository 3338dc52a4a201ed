package io.systole.scheduler.assignment;

import io.systole.cib.options.ResourceOption;
import io.systole.cib.values.Score;
import io.systole.scheduler.preferences.Colocation;
import io.systole.scheduler.state.Resource;
import io.systole.scheduler.state.Role;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Finds the resources that must run with a given resource, and sums their utilization. */
final class ColocatedResources {

  private final AssignmentBuilder assignment;
  private final Colocations colocations;

  ColocatedResources(AssignmentBuilder assignment, Colocations colocations) {
    this.assignment = assignment;
    this.colocations = colocations;
  }

  Map<String, Integer> needs(Resource resource) {
    Set<Resource> all = new LinkedHashSet<>();
    Deque<Resource> found = new ArrayDeque<>(List.of(resource));
    while (!found.isEmpty()) {
      Resource next = found.pop();
      if (all.add(next)) {
        gather(next, resource, found);
      }
    }
    Map<String, Integer> sum = new LinkedHashMap<>();
    for (Resource each : all) {
      if (assignment.provisional(each)) {
        add(each, all, sum);
      }
    }
    return sum;
  }

  private void gather(Resource resource, Resource asked, Deque<Resource> into) {
    if (resource.isGroup() && goesTogether(resource)) {
      into.addAll(resource.children());
    } else {
      gatherColocated(resource, asked, into);
    }
  }

  private static boolean goesTogether(Resource group) {
    Resource parent = group.parent();
    return group.metaIs(ResourceOption.COLLOCATED) || (parent != null && parent.isClone());
  }

  private void gatherColocated(Resource resource, Resource asked, Deque<Resource> into) {
    for (Colocation colocation : colocations.thisWith(resource)) {
      if (colocation.primary() != asked && binds(colocation, resource, colocation.primary())) {
        into.add(colocation.primary());
      }
    }
    for (Colocation colocation : colocations.withThis(resource)) {
      Resource dependent = colocation.dependent();
      // A plain resource that depends on a clone may run beside any instance. It need not fit on
      // this instance's node, so its utilization is not added.
      boolean vague = resource.isClone() && !dependent.isClone();
      if (!vague && dependent != asked && binds(colocation, dependent, resource)) {
        into.add(dependent);
      }
    }
  }

  private boolean binds(Colocation colocation, Resource dependent, Resource primary) {
    return colocation.score() >= Score.INFINITY
        && agrees(colocation.dependentRole(), dependent)
        && agrees(colocation.primaryRole(), primary);
  }

  private boolean agrees(Role wanted, Resource resource) {
    return wanted == Role.UNKNOWN || wanted == assignment.nextRole(resource);
  }

  private void add(Resource resource, Set<Resource> all, Map<String, Integer> sum) {
    switch (resource.kind()) {
      case PRIMITIVE ->
          assignment.capacity.needs(resource).forEach((k, v) -> sum.merge(k, v, Integer::sum));
      case GROUP -> addGroup(resource, all, sum);
      case CLONE, BUNDLE -> addOneInstance(resource, all, sum);
    }
  }

  private void addGroup(Resource group, Set<Resource> all, Map<String, Integer> sum) {
    boolean together = goesTogether(group);
    for (Resource member : group.children()) {
      if (assignment.provisional(member) && !all.contains(member)) {
        add(member, all, sum);
      }
      if (!together) {
        return;
      }
    }
  }

  private void addOneInstance(Resource clone, Set<Resource> all, Map<String, Integer> sum) {
    boolean any = false;
    for (Resource instance : assignment.children(clone)) {
      if (all.contains(instance)) {
        any = true;
      } else if (instance.children().stream().anyMatch(all::contains)) {
        add(instance, all, sum);
        any = true;
      }
    }
    if (!any && !assignment.children(clone).isEmpty()) {
      add(assignment.children(clone).getFirst(), all, sum);
    }
  }
}

package io.systole.scheduler.display;

import io.systole.kernel.Task;
import io.systole.scheduler.state.Node;
import io.systole.scheduler.state.Resource;
import io.systole.scheduler.state.Role;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Facts about nodes and resources that all formats of the status display share. */
final class StatusDisplayData {

  private StatusDisplayData() {}

  /** Returns the display name of a resource. Instances of an anonymous clone share one. */
  static String name(Resource resource) {
    return resource.anonymousInstance() && resource.isPrimitive()
        ? resource.configId()
        : resource.id();
  }

  /** Hides stopped orphans, and resources that the cluster generates, like a guest's connection. */
  static boolean shown(Resource resource) {
    return !resource.implicit() && (!resource.orphan() || active(resource, true));
  }

  static boolean disabled(Resource resource) {
    Optional<Role> target = resource.meta("target-role").flatMap(Role::parse);
    return target.isPresent()
        && (target.get() == Role.STOPPED
            || (target.get() == Role.UNPROMOTED && resource.top().promotable()));
  }

  static Optional<Role> target(Resource resource) {
    return resource.meta("target-role").flatMap(Role::parse);
  }

  static Role role(Resource resource) {
    Role role = resource.status().role();
    return role == Role.STARTED && resource.top().promotable() ? Role.UNPROMOTED : role;
  }

  /** Whether any part of a resource is active; with {@code all}, whether every part is. */
  static boolean active(Resource resource, boolean all) {
    if (resource.isPrimitive()) {
      for (Node node : resource.status().running()) {
        if (node.unclean() || node.online() || !resource.status().managed()) {
          return true;
        }
      }
      return false;
    }
    boolean any = false;
    boolean every = true;
    for (Resource child : resource.children()) {
      boolean active = active(child, all);
      any |= active;
      every &= active;
    }
    return any && (!all || every);
  }

  static Set<Node> places(Resource resource) {
    Set<Node> places = new LinkedHashSet<>();
    collect(resource, places);
    return places;
  }

  private static void collect(Resource resource, Set<Node> into) {
    if (resource.isPrimitive()) {
      into.addAll(resource.status().running());
    }
    resource.children().forEach(child -> collect(child, into));
  }

  static @Nullable Node place(Resource resource) {
    Set<Node> places = places(resource);
    return places.size() == 1 ? places.iterator().next() : null;
  }

  static Role greatestRole(Resource resource) {
    if (resource.isPrimitive()) {
      return resource.status().role();
    }
    Role greatest = Role.UNKNOWN;
    for (Resource child : resource.children()) {
      Role role = greatestRole(child);
      greatest = role.compareTo(greatest) > 0 ? role : greatest;
    }
    return greatest;
  }

  static List<Resource> primitives(Resource resource) {
    List<Resource> found = new ArrayList<>();
    gather(resource, found);
    return found;
  }

  private static void gather(Resource resource, List<Resource> into) {
    if (resource.isPrimitive()) {
      into.add(resource);
    }
    resource.children().forEach(child -> gather(child, into));
  }

  static boolean anyOrphan(Resource resource) {
    return resource.orphan() || resource.children().stream().anyMatch(StatusDisplayData::anyOrphan);
  }

  static boolean anyFailed(Resource resource) {
    return resource.status().failed()
        || resource.children().stream().anyMatch(StatusDisplayData::anyFailed);
  }

  static boolean allManaged(Resource resource) {
    return resource.status().managed()
        && resource.children().stream().allMatch(StatusDisplayData::allManaged);
  }

  /** The error, such as "Not installed", that a probe found. A null node means any node. */
  static Optional<String> whyUnusable(Resource resource, @Nullable Node node) {
    Resource parent = resource.parent();
    if (parent != null && parent.isClone() && resource.anonymousInstance()) {
      // It does not matter which anonymous instance was probed.
      return whyUnusable(parent.children(), node);
    }
    return whyUnusable(List.of(resource), node);
  }

  static Optional<String> whyUnusable(List<Resource> resources, @Nullable Node node) {
    return resources.stream()
        .flatMap(resource -> resource.status().unusableOn().entrySet().stream())
        .filter(found -> node == null || found.getKey() == node)
        .findFirst()
        .map(found ->
            switch (found.getValue()) {
              case NOT_INSTALLED -> "Not installed";
              case INVALID_PARAMETER -> "Invalid parameter";
            });
  }

  static String pendingState(Resource resource) {
    return switch (Task.of(resource.status().pendingTask())) {
      case START -> "Starting";
      case STOP -> "Stopping";
      case MIGRATE_TO, MIGRATE_FROM -> "Migrating";
      case PROMOTE -> "Promoting";
      case DEMOTE -> "Demoting";
      default -> "";
    };
  }
}

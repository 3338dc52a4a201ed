package io.systole.scheduler.display;

import io.systole.scheduler.state.BundleReplica;
import io.systole.scheduler.state.ClusterState;
import io.systole.scheduler.state.Resource;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Decides which resources are shown when a display is limited to some names. */
record ResourceFilter(NameFilter names) {

  static final ResourceFilter NONE = new ResourceFilter(NameFilter.ALL);

  /** Returns the name that selects a resource. Instances of an anonymous clone share one. */
  static String name(Resource resource) {
    return resource.anonymousInstance() ? resource.configId() : resource.id();
  }

  static @Nullable Resource find(ClusterState cluster, String name) {
    Resource exact = cluster.resource(name);
    if (exact != null) {
      return exact;
    }
    for (Resource resource : cluster.resources()) {
      if (resource.configId().equals(name)) {
        return resource;
      }
    }
    return null;
  }

  /** Whether this resource itself was requested, or all resources were. */
  boolean names(Resource resource) {
    return names.has(name(resource)) || names.has(resource.id());
  }

  /**
   * Whether neither a resource nor any of its parts was requested.
   *
   * @param withParent whether a request for the enclosing resource counts too
   */
  boolean hides(Resource resource, boolean withParent) {
    if (names(resource)) {
      return false;
    }
    return switch (resource.kind()) {
      case PRIMITIVE ->
          !withParent || resource.parent() == null || hides(outermost(resource), false);
      case GROUP -> !(withParent && names(resource.top())) && hidesAll(resource.children());
      case CLONE -> !names.has(childId(resource)) && hidesAll(resource.children());
      case BUNDLE -> resource.replicas().stream().allMatch(replica -> hidesAll(parts(replica)));
    };
  }

  private boolean hidesAll(List<Resource> resources) {
    return resources.stream().allMatch(resource -> hides(resource, false));
  }

  private static Resource outermost(Resource resource) {
    Resource here = resource;
    for (Resource up = here.parent(); up != null; up = here.parent()) {
      here = up;
    }
    return here;
  }

  static String childId(Resource clone) {
    return clone.xml().children().stream()
        .filter(c -> c.is("primitive") || c.is("group"))
        .map(io.systole.xml.Element::id)
        .findFirst()
        .orElse("");
  }

  static List<Resource> parts(BundleReplica replica) {
    List<Resource> parts = new ArrayList<>();
    if (replica.address() != null) {
      parts.add(replica.address());
    }
    if (replica.instance() != null) {
      parts.add(replica.instance());
    }
    parts.add(replica.container());
    if (replica.connection() != null) {
      parts.add(replica.connection());
    }
    return parts;
  }

  boolean showsMember(Resource group, Resource member, boolean inactive) {
    boolean hidden = hides(member, false);
    if (!names.all() && !hidden) {
      return true;
    }
    return (!hidden || names(group)) && (inactive || StatusDisplayData.active(member, false));
  }
}

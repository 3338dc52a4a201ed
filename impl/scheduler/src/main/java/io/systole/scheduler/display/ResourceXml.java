package io.systole.scheduler.display;

import io.systole.kernel.Task;
import io.systole.scheduler.state.BundleReplica;
import io.systole.scheduler.state.Node;
import io.systole.scheduler.state.Resource;
import io.systole.scheduler.state.ResourceStatus;
import io.systole.xml.Element;
import java.util.List;
import java.util.Optional;

/** A resource as {@code crm_mon} writes it for programs. */
final class ResourceXml {

  private final FilteredClusterState view;

  ResourceXml(FilteredClusterState view) {
    this.view = view;
  }

  Optional<Element> write(Resource resource, ResourceFilter filter) {
    if (filter.hides(resource, true)) {
      return Optional.empty();
    }
    return switch (resource.kind()) {
      case PRIMITIVE -> Optional.of(primitive(resource, view.description(resource)));
      case GROUP -> group(resource, filter);
      case CLONE -> clone(resource, filter);
      case BUNDLE -> bundle(resource, filter);
    };
  }

  static Element writeOnNode(FilteredClusterState view, Resource primitive) {
    return new ResourceXml(view).primitive(primitive, primitive.xml().attribute("description"));
  }

  static void flag(Element.Builder xml, String name, boolean value) {
    xml.attribute(name, Boolean.toString(value));
  }

  private Element primitive(Resource resource, Optional<String> description) {
    ResourceStatus status = resource.status();
    Element.Builder xml =
        Element.builder("resource")
            .attribute("id", StatusDisplayData.name(resource))
            .attribute("resource_agent", PrimitiveText.agent(resource));
    String pending =
        view.has(DisplayOption.PENDING) ? StatusDisplayData.pendingState(resource) : "";
    xml.attribute("role", pending.isEmpty() ? StatusDisplayData.role(resource).text() : pending);
    xml.attribute("target_role", resource.meta("target-role"));
    flag(xml, "active", StatusDisplayData.active(resource, true));
    flag(xml, "orphaned", resource.orphan());
    flag(xml, "removed", resource.orphan());
    flag(xml, "blocked", status.blocked());
    flag(xml, "maintenance", status.maintenance());
    flag(xml, "managed", status.managed());
    flag(xml, "failed", status.failed());
    flag(xml, "failure_ignored", status.ignoresFailure());
    xml.attribute("nodes_running_on", status.running().size());
    if (view.has(DisplayOption.PENDING) && Task.of(status.pendingTask()) == Task.MONITOR) {
      xml.attribute("pending", "Monitoring");
    }
    Node lock = status.lockNode();
    if (lock != null && status.running().isEmpty()) {
      xml.attribute("locked_to", lock.name());
    }
    xml.attribute("description", description);
    for (Node node : status.running()) {
      xml.child(place(node));
    }
    return xml.build();
  }

  static Element place(Node node) {
    return Element.of(
        "node", "name", node.name(), "id", node.id(), "cached", Boolean.toString(node.online()));
  }

  private Optional<Element> group(Resource group, ResourceFilter filter) {
    Element.Builder xml = Element.builder("group").attribute("id", group.id());
    List<Resource> members = group.children();
    int shown = 0;
    for (int i = 0; i < members.size(); i++) {
      if (!filter.showsMember(group, members.get(i), view.has(DisplayOption.INACTIVE))) {
        continue;
      }
      if (shown++ == 0) {
        // number_resources counts from the first displayed member to the end of the group.
        xml.attribute("number_resources", members.size() - i);
      }
      write(members.get(i), filter).ifPresent(xml::child);
    }
    flag(xml, "maintenance", group.status().maintenance());
    flag(xml, "managed", group.status().managed());
    flag(xml, "disabled", StatusDisplayData.disabled(group));
    xml.attribute("description", view.description(group));
    return shown == 0 ? Optional.empty() : Optional.of(xml.build());
  }

  private Optional<Element> clone(Resource clone, ResourceFilter filter) {
    Element.Builder xml = Element.builder("clone").attribute("id", clone.id());
    flag(xml, "multi_state", clone.promotable());
    flag(xml, "unique", clone.unique());
    flag(xml, "maintenance", clone.status().maintenance());
    flag(xml, "managed", clone.status().managed());
    flag(xml, "disabled", StatusDisplayData.disabled(clone));
    flag(xml, "failed", clone.status().failed());
    flag(xml, "failure_ignored", clone.status().ignoresFailure());
    Resource content = clone.children().isEmpty() ? clone : clone.children().getFirst();
    xml.attribute("target_role", clone.meta("target-role").or(() -> content.meta("target-role")));
    xml.attribute("description", view.description(clone));
    boolean any = false;
    for (Resource instance : clone.children()) {
      if (!view.isElsewhere(instance) && !filter.hides(instance, filter.names(clone))) {
        any = true;
        write(instance, ResourceFilter.NONE).ifPresent(xml::child);
      }
    }
    return any ? Optional.of(xml.build()) : Optional.empty();
  }

  private Optional<Element> bundle(Resource bundle, ResourceFilter filter) {
    Element container = BundleText.container(bundle);
    Element.Builder xml =
        Element.builder("bundle")
            .attribute("id", bundle.id())
            .attribute("type", container.name())
            .attribute("image", container.attribute("image", ""));
    flag(xml, "unique", bundle.replicasPerHost() > 1);
    flag(xml, "maintenance", bundle.status().maintenance());
    flag(xml, "managed", bundle.status().managed());
    flag(xml, "failed", bundle.status().failed());
    xml.attribute("description", view.description(bundle));
    boolean whole = filter.names().has(bundle.id());
    boolean any = false;
    for (int i = 0; i < bundle.replicas().size(); i++) {
      BundleReplica replica = bundle.replicas().get(i);
      List<Resource> parts =
          ResourceFilter.parts(replica).stream().filter(p -> !filter.hides(p, whole)).toList();
      if (!view.isElsewhere(replica.container()) && (whole || !parts.isEmpty())) {
        any = true;
        Element.Builder shown = Element.builder("replica").attribute("id", i);
        parts.forEach(part -> shown.child(primitive(part, view.description(part))));
        xml.child(shown.build());
      }
    }
    return any ? Optional.of(xml.build()) : Optional.empty();
  }
}

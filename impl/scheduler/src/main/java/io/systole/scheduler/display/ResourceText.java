package io.systole.scheduler.display;

import io.systole.scheduler.state.Resource;
import java.util.ArrayList;
import java.util.List;

/** A resource's lines in a status display. */
final class ResourceText {

  private final FilteredClusterState view;
  private final NestedListWriter out;
  private final PrimitiveText primitives;

  ResourceText(FilteredClusterState view, NestedListWriter out) {
    this.view = view;
    this.out = out;
    this.primitives = new PrimitiveText(view);
  }

  /** Writes the requested parts of a resource. Returns false if nothing was written. */
  boolean write(Resource resource, ResourceFilter filter) {
    if (filter.hides(resource, true)) {
      return false;
    }
    return switch (resource.kind()) {
      case PRIMITIVE -> primitive(resource);
      case GROUP -> group(resource, filter);
      case CLONE -> new CloneText(view, out, this).write(resource, filter);
      case BUNDLE -> new BundleText(view, out, primitives).write(resource, filter);
    };
  }

  void writeOnNode(Resource primitive) {
    if (!view.resources().hides(primitive, true) && isListed(primitive)) {
      out.item(primitives.lineOnNode(primitive));
    }
  }

  private boolean primitive(Resource resource) {
    if (!isListed(resource)) {
      return false;
    }
    out.item(primitives.line(resource));
    return true;
  }

  private boolean isListed(Resource primitive) {
    return !primitive.implicit() || view.has(DisplayOption.FULL);
  }

  private boolean group(Resource group, ResourceFilter filter) {
    ListHiddenIfEmpty list = new ListHiddenIfEmpty(out, groupTitle(group), false);
    if (view.has(DisplayOption.BRIEF)) {
      List<Resource> members =
          group.children().stream().filter(m -> filter.names(m) || filter.names(group)).toList();
      if (!members.isEmpty()) {
        new BriefText(members).write(list.entry(), true, false);
      }
      return list.end();
    }
    for (Resource member : group.children()) {
      if (filter.showsMember(group, member, view.has(DisplayOption.INACTIVE))) {
        list.entry();
        write(member, filter);
      }
    }
    return list.end();
  }

  private String groupTitle(Resource group) {
    List<String> flags = new ArrayList<>();
    boolean partly =
        StatusDisplayData.active(group, false) && !StatusDisplayData.active(group, true);
    if (partly && !view.has(DisplayOption.INACTIVE)) {
      long inactive =
          group.children().stream().filter(m -> !StatusDisplayData.active(m, true)).count();
      flags.add(inactive + (inactive == 1 ? " member" : " members") + " inactive");
    }
    addCondition(group, flags);
    return "Resource Group: "
        + group.id()
        + PrimitiveText.inBrackets(flags)
        + PrimitiveText.inBrackets(view.description(group));
  }

  static void addCondition(Resource resource, List<String> flags) {
    if (StatusDisplayData.disabled(resource)) {
      flags.add("disabled");
    }
    if (!resource.status().managed()) {
      flags.add(resource.status().maintenance() ? "maintenance" : "unmanaged");
    }
  }
}

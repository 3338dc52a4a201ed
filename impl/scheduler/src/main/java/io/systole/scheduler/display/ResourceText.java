package io.systole.scheduler.display;

import io.systole.scheduler.state.Resource;
import java.util.ArrayList;
import java.util.List;

/** A resource's lines in a status display. */
final class ResourceText {

  private final View view;
  private final NestedListWriter out;
  private final PrimitiveText primitives;

  ResourceText(View view, NestedListWriter out) {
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
    return !primitive.implicit() || view.has(Detail.FULL);
  }

  private boolean group(Resource group, ResourceFilter filter) {
    LazyHeaderList list = new LazyHeaderList(out, groupTitle(group), false);
    if (view.has(Detail.BRIEF)) {
      List<Resource> members =
          group.children().stream().filter(m -> filter.names(m) || filter.names(group)).toList();
      if (!members.isEmpty()) {
        new BriefText(members).write(list.entry(), true, false);
      }
      return list.end();
    }
    for (Resource member : group.children()) {
      if (filter.showsMember(group, member, view.has(Detail.INACTIVE))) {
        list.entry();
        write(member, filter);
      }
    }
    return list.end();
  }

  private String groupTitle(Resource group) {
    List<String> flags = new ArrayList<>();
    boolean partly =
        SharedDisplayFacts.active(group, false) && !SharedDisplayFacts.active(group, true);
    if (partly && !view.has(Detail.INACTIVE)) {
      long inactive =
          group.children().stream().filter(m -> !SharedDisplayFacts.active(m, true)).count();
      flags.add(inactive + (inactive == 1 ? " member" : " members") + " inactive");
    }
    addCondition(group, flags);
    return "Resource Group: "
        + group.id()
        + PrimitiveText.inBrackets(flags)
        + PrimitiveText.inBrackets(view.description(group));
  }

  static void addCondition(Resource resource, List<String> flags) {
    if (SharedDisplayFacts.disabled(resource)) {
      flags.add("disabled");
    }
    if (!resource.status().managed()) {
      flags.add(resource.status().maintenance() ? "maintenance" : "unmanaged");
    }
  }
}

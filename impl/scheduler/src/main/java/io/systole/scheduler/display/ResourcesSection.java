package io.systole.scheduler.display;

import io.systole.scheduler.state.Resource;
import io.systole.xml.Element;
import java.util.Optional;

/** Lists the resources and the nodes that run them. */
final class ResourcesSection {

  private final FilteredClusterState view;

  ResourcesSection(FilteredClusterState view) {
    this.view = view;
  }

  boolean write(NestedListWriter out, boolean apart) {
    boolean byNode = view.has(DisplayOption.BY_NODE);
    if (byNode && !view.has(DisplayOption.INACTIVE)) {
      return false;
    }
    ListHiddenIfEmpty list = new ListHiddenIfEmpty(out, title(), apart);
    boolean any = false;
    boolean brief = view.has(DisplayOption.BRIEF) && !byNode;
    if (brief) {
      BriefText counts =
          new BriefText(
              view.cluster().topLevel().stream().filter(view.resources()::names).toList());
      any = counts.write(list.entry(), view.has(DisplayOption.INACTIVE), false);
    }
    ResourceText text = new ResourceText(view, out);
    for (Resource resource : view.cluster().topLevel()) {
      if (isCandidate(resource) && !(brief && resource.isPrimitive())) {
        list.entry();
        any |= text.write(resource, view.resources());
      }
    }
    if (!any) {
      list.entry().item(nothing());
    }
    list.end();
    return any;
  }

  private boolean isCandidate(Resource resource) {
    boolean whole = StatusDisplayData.active(resource, true);
    if (resource.orphan() && !whole) {
      return false;
    }
    if (view.has(DisplayOption.BY_NODE)) {
      return !whole;
    }
    boolean partly = StatusDisplayData.active(resource, false);
    return partly ? !view.isElsewhere(resource) : view.has(DisplayOption.INACTIVE);
  }

  private String title() {
    if (view.has(DisplayOption.BY_NODE)) {
      return "Inactive Resources";
    }
    return view.has(DisplayOption.INACTIVE) ? "Full List of Resources" : "Active Resources";
  }

  private String nothing() {
    if (view.has(DisplayOption.BY_NODE)) {
      return "No inactive resources";
    }
    return view.has(DisplayOption.INACTIVE) ? "No resources" : "No active resources";
  }

  Optional<Element> xml() {
    ResourceXml writer = new ResourceXml(view);
    Element.Builder list = Element.builder("resources");
    boolean any = false;
    for (Resource resource : view.cluster().topLevel()) {
      if (isCandidate(resource)) {
        any = true;
        writer.write(resource, view.resources()).ifPresent(list::child);
      }
    }
    return any ? Optional.of(list.build()) : Optional.empty();
  }
}

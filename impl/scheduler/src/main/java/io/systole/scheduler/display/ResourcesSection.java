package io.systole.scheduler.display;

import io.systole.scheduler.state.Resource;
import io.systole.xml.Element;
import java.util.Optional;

/** Lists the resources and the nodes that run them. */
final class ResourcesSection {

  private final View view;

  ResourcesSection(View view) {
    this.view = view;
  }

  boolean write(NestedListWriter out, boolean apart) {
    boolean byNode = view.has(Detail.BY_NODE);
    if (byNode && !view.has(Detail.INACTIVE)) {
      return false;
    }
    LazyHeaderList list = new LazyHeaderList(out, title(), apart);
    boolean any = false;
    boolean brief = view.has(Detail.BRIEF) && !byNode;
    if (brief) {
      BriefText counts =
          new BriefText(
              view.cluster().topLevel().stream().filter(view.resources()::names).toList());
      any = counts.write(list.entry(), view.has(Detail.INACTIVE), false);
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
    boolean whole = SharedDisplayFacts.active(resource, true);
    if (resource.orphan() && !whole) {
      return false;
    }
    if (view.has(Detail.BY_NODE)) {
      return !whole;
    }
    boolean partly = SharedDisplayFacts.active(resource, false);
    return partly ? !view.isElsewhere(resource) : view.has(Detail.INACTIVE);
  }

  private String title() {
    if (view.has(Detail.BY_NODE)) {
      return "Inactive Resources";
    }
    return view.has(Detail.INACTIVE) ? "Full List of Resources" : "Active Resources";
  }

  private String nothing() {
    if (view.has(Detail.BY_NODE)) {
      return "No inactive resources";
    }
    return view.has(Detail.INACTIVE) ? "No resources" : "No active resources";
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

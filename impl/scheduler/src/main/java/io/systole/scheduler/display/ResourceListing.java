package io.systole.scheduler.display;

import io.systole.scheduler.preferences.HealthRule;
import io.systole.scheduler.state.ClusterState;
import io.systole.scheduler.state.Node;
import io.systole.scheduler.state.Resource;
import io.systole.xml.Element;
import java.util.Optional;

/** Resources without the rest of the status, as {@code crm_resource} shows them. */
public final class ResourceListing {

  private final FilteredClusterState view;

  public ResourceListing(ClusterState cluster) {
    this.view = FilteredClusterState.of(cluster, DisplayOption.INACTIVE, DisplayOption.PENDING);
  }

  public void writeAll(NestedListWriter out) {
    new ResourcesSection(view).write(out, false);
  }

  public Optional<Element> xmlOfAll() {
    return new ResourcesSection(view).xml();
  }

  public void write(Resource resource, NestedListWriter out) {
    if (resource.isPrimitive()) {
      out.line(new PrimitiveText(view).line(resource));
    } else {
      new ResourceText(view, out).write(resource, view.resources());
    }
  }

  /** The status line of a primitive, without its node. */
  public String withoutPlace(Resource primitive) {
    return new PrimitiveText(view).lineOnNode(primitive);
  }

  public Optional<Element> xml(Resource resource) {
    return new ResourceXml(view).write(resource, view.resources());
  }

  /** Whether the cluster has a health strategy, and the node's health is red. */
  public boolean isUnhealthy(Node node) {
    return new HealthRule(view.cluster().options()).color(node) == HealthRule.Color.RED;
  }
}

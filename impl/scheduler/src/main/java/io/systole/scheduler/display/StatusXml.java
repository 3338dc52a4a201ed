package io.systole.scheduler.display;

import com.google.common.collect.ImmutableSet;
import io.systole.scheduler.state.ClusterState;
import io.systole.xml.Element;

/** The state of nodes and resources as {@code crm_simulate --output-as=xml} writes it. */
public record StatusXml(ClusterState cluster) {
  public Element write(String name, ImmutableSet<Section> extras) {
    FilteredClusterState view =
        FilteredClusterState.of(cluster, DisplayOption.INACTIVE, DisplayOption.PENDING);
    Element.Builder status = Element.builder(name);
    if (!cluster.nodes().isEmpty()) {
      status.child(new NodesSection(view).xml());
    }
    return status
        .child(new ResourcesSection(view).xml().orElse(Element.of("resources")))
        .children(ClusterDisplay.ofSections(cluster, extras).sectionsXml())
        .build();
  }
}

package io.systole.scheduler.display;

import com.google.common.collect.ImmutableSet;
import io.systole.cib.options.ClusterOption;
import io.systole.scheduler.state.ClusterState;
import io.systole.scheduler.state.Node;

/** The state of nodes and resources as text, as {@code crm_simulate} shows it. */
public final class StatusText {

  private final ClusterState cluster;
  private final NestedListWriter out;
  private final FilteredClusterState view;

  /** Creates a display that shows pending operations only if {@code pending} is true. */
  public StatusText(ClusterState cluster, NestedListWriter out, boolean pending) {
    this.cluster = cluster;
    this.out = out;
    this.view =
        pending
            ? FilteredClusterState.of(cluster, DisplayOption.INACTIVE, DisplayOption.PENDING)
            : FilteredClusterState.of(cluster, DisplayOption.INACTIVE);
  }

  /** Writes the nodes, the resources and then the sections in {@code extras}, under a title. */
  public void write(String title, ImmutableSet<Section> extras) {
    out.begin(title);
    boolean any = new NodesSection(view).write(out, false);
    any |= new ResourcesSection(view).write(out, any);
    ClusterDisplay.ofSections(cluster, extras).writeSections(out, any);
    out.end();
  }

  /** Writes the cluster-wide warnings. Returns false if there are none. */
  public boolean writeWarnings() {
    boolean maintenance = cluster.options().is(ClusterOption.MAINTENANCE_MODE);
    if (maintenance) {
      out.blank();
      out.line("              *** Resource management is DISABLED ***");
      out.line("  The cluster will not attempt to start, stop or recover services");
    }
    InstanceCounts counts = InstanceCounts.of(cluster);
    boolean rest = counts.disabled() > 0 || counts.blocked() > 0;
    if (rest) {
      out.line(
          counts.disabled()
              + " of "
              + counts.all()
              + " resource instances DISABLED and "
              + counts.blocked()
              + " BLOCKED from further action due to failure");
    }
    return maintenance || rest;
  }

  public static String kind(Node node) {
    return NodesSection.kind(node);
  }
}

package io.systole.scheduler.display;

import io.systole.scheduler.state.ClusterState;
import io.systole.scheduler.state.Resource;

/** The numbers of all, of disabled and of blocked primitives. Each clone instance counts. */
record InstanceCounts(int all, int disabled, int blocked) {

  static InstanceCounts of(ClusterState cluster) {
    int all = 0;
    int disabled = 0;
    int blocked = 0;
    for (Resource resource : cluster.resources()) {
      boolean leaf = resource.children().isEmpty() && resource.isPrimitive();
      if (leaf && (!resource.orphan() || StatusDisplayData.active(resource, false))) {
        all++;
        disabled += StatusDisplayData.disabled(resource) ? 1 : 0;
        blocked += resource.status().blocked() ? 1 : 0;
      }
    }
    return new InstanceCounts(all, disabled, blocked);
  }
}

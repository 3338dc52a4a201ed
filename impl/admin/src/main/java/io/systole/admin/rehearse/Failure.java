package io.systole.admin.rehearse;

import com.google.common.collect.ImmutableList;
import io.systole.scheduler.state.ClusterState;
import io.systole.scheduler.state.Resource;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.stream.Stream;

/** A simulated failure of a node or a primitive. The failure is never repaired. */
record Failure(Kind kind, String subject) {
  enum Kind {
    NODE_LOST,
    DEVICE_BROKEN,
    CRASHES,
    BROKEN_THERE,
    CANNOT_STOP
  }

  /** Lists all failures to simulate. In a clone, the primary or else the first instance fails. */
  static ImmutableList<Failure> all(ClusterState cluster) {
    Set<Failure> all = new LinkedHashSet<>();
    cluster.nodes().stream()
        .filter(node -> node.online() && !node.isGuest())
        .forEach(node -> all.add(new Failure(Kind.NODE_LOST, node.name())));
    for (Resource resource : cluster.resources()) {
      if (resource.isPrimitive() && resource.isFenceDevice()) {
        all.add(new Failure(Kind.DEVICE_BROKEN, resource.configId()));
      } else if (resource.isPrimitive()
          && !resource.isConnection()
          && !resource.status().running().isEmpty()) {
        Stream.of(Kind.CRASHES, Kind.BROKEN_THERE, Kind.CANNOT_STOP)
            .forEach(kind -> all.add(new Failure(kind, resource.configId())));
      }
    }
    return ImmutableList.copyOf(all);
  }

  String text() {
    return subject
        + switch (kind) {
          case NODE_LOST -> " is lost";
          case DEVICE_BROKEN -> " cannot fence";
          case CRASHES -> " crashes";
          case BROKEN_THERE -> " crashes and cannot start on that node";
          case CANNOT_STOP -> " fails and cannot be stopped";
        };
  }
}

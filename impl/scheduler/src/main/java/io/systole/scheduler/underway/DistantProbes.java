package io.systole.scheduler.underway;

import static java.util.Objects.requireNonNull;

import io.systole.scheduler.state.Node;
import io.systole.scheduler.state.Resource;
import java.util.LinkedHashSet;
import java.util.Set;

/**
 * A start waits for its resource's probes on all nodes. A remote node that is off keeps its probes
 * waiting until the connection times out, and a guest until it has booted. Nothing waits for such a
 * probe if the cluster has no reason to expect the resource there. The DC plans anew when the node
 * has connected, so the actions on that node still follow their probes.
 */
final class DistantProbes {
  private DistantProbes() {}

  static void passOver(UnderWay underWay, GraphDraft graph) {
    Set<Vertex> distant = new LinkedHashSet<>();
    for (Node node : graph.plan().cluster().nodes()) {
      Resource connection = node.connection();
      if (connection == null || !isConnecting(connection, underWay, graph)) {
        continue;
      }
      Resource machine = connection.container();
      boolean empty = machine == null ? node.remoteWasFenced() : isStarting(machine, underWay);
      graph.on(node).stream()
          .filter(one ->
              one.isProbe() && (empty || runsElsewhere(requireNonNull(one.resource()), underWay)))
          .forEach(distant::add);
    }
    if (!distant.isEmpty()) {
      graph
          .all()
          .forEach(one ->
              one.inputs.removeIf(input -> distant.contains(input) && input.node() != one.node()));
    }
  }

  private static boolean isConnecting(Resource connection, UnderWay underWay, GraphDraft graph) {
    return isStarting(connection, underWay)
        || graph.of(connection).stream().anyMatch(one -> one.isOrder() && one.is("start"));
  }

  private static boolean isStarting(Resource resource, UnderWay underWay) {
    return underWay.entriesOf(resource.id()).stream()
        .anyMatch(one -> one.call().is("start") && underWay.runs(one));
  }

  /** A clone may have a further instance there, even a promoted one. */
  static boolean runsElsewhere(Resource resource, UnderWay underWay) {
    Resource present = underWay.present().resource(resource.id());
    return present != null
        && !present.top().isClone()
        && !present.top().status().running().isEmpty();
  }
}

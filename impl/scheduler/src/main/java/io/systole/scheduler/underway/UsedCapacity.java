package io.systole.scheduler.underway;

import static java.util.Objects.requireNonNull;

import com.google.common.collect.ListMultimap;
import com.google.common.collect.Lists;
import io.systole.cib.history.Intent;
import io.systole.scheduler.assignment.Assignment;
import io.systole.scheduler.state.Node;
import io.systole.scheduler.state.Resource;
import io.systole.scheduler.underway.Dependents.Begun;
import java.util.List;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/**
 * A plan gives away the capacity of resources that are still stopping, or that have not been probed
 * on a node. Where the node has no room for both, the arriving resources wait.
 */
final class UsedCapacity {
  private UsedCapacity() {}

  static void hold(GraphDraft graph, ListMultimap<Node, Begun> stops) {
    if (graph.plan().cluster().options().placementStrategy().equals("default")) {
      return;
    }
    Assignment assignment = graph.plan().assignment();
    for (Node node : graph.plan().cluster().nodes()) {
      Stream<Begun> probes =
          graph.on(node).stream()
              .filter(Vertex::isFirstProbe)
              .map(probe -> new Begun(requireNonNull(probe.resource()), probe.task(), node, probe));
      List<Begun> others =
          Stream.concat(stops.get(node).stream(), probes)
              .filter(one -> assignment.node(one.resource()) != node)
              .toList();
      assignment
          .left(node)
          .forEach((name, left) -> {
            ToLongFunction<Resource> need = one -> assignment.needs(one).getOrDefault(name, 0);
            List<Begun> using =
                others.stream().filter(one -> need.applyAsLong(one.resource()) > 0).toList();
            if (!using.isEmpty()
                && using.stream().map(Begun::resource).mapToLong(need).sum() > left) {
              Vertex freed = graph.point(node.name(), Lists.transform(using, Begun::end));
              arrivals(graph, node, need).forEach(arrival -> arrival.waitFor(freed));
            }
          });
    }
  }

  private static Stream<Vertex> arrivals(
      GraphDraft graph, Node node, ToLongFunction<Resource> need) {
    return graph.on(node).stream()
        .filter(one -> one.is("start"))
        .map(start -> requireNonNull(start.resource()))
        .filter(coming -> !coming.status().running().contains(node) && need.applyAsLong(coming) > 0)
        .flatMap(coming -> graph.of(coming).stream())
        .filter(one -> Intent.Call.ACTIVATING.contains(one.task()));
  }
}

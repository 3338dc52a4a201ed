package io.systole.admin.verify;

import static com.google.common.collect.ImmutableSet.toImmutableSet;

import com.google.common.collect.ImmutableList;
import com.google.common.graph.GraphBuilder;
import com.google.common.graph.Graphs;
import com.google.common.graph.MutableGraph;
import io.systole.admin.cib.SavedCib;
import io.systole.cib.Finding;
import io.systole.cib.options.ResourceOption;
import io.systole.kernel.Task;
import io.systole.scheduler.preferences.OrderingConstraint;
import io.systole.scheduler.preferences.Preferences;
import io.systole.scheduler.state.ClusterState;
import io.systole.scheduler.state.Origin;
import io.systole.scheduler.state.Resource;
import io.systole.xml.Element;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Set;

/**
 * Finds order constraints that make an action wait for itself. Orderings within groups count too.
 */
public final class OrderingLoops {

  private static final ImmutableList<Task> TASKS =
      ImmutableList.of(Task.START, Task.PROMOTE, Task.DEMOTE, Task.STOP);

  /** The beginning or end of a resource's task. All instances of a clone share one point. */
  private record Point(String resource, String task, boolean end) {}

  private final MutableGraph<Point> waits = GraphBuilder.directed().allowsSelfLoops(true).build();

  private OrderingLoops() {}

  /** An error for each order constraint that is part of a loop of orderings. */
  public static List<Finding> in(Element cib) {
    List<Element> constraints =
        cib.at("configuration", "constraints")
            .map(all -> all.children("rsc_order"))
            .orElse(ImmutableList.of());
    if (constraints.isEmpty()) {
      return List.of();
    }
    ClusterState cluster =
        ClusterState.read(
            cib.withoutChildren(part -> part.is("status")), SavedCib.now(cib), Origin.SAVED);
    Set<String> looping = new OrderingLoops().looping(cluster);
    return constraints.stream()
        .filter(one -> looping.contains(one.id()))
        .map(one ->
            Finding.error(
                ImmutableList.of(one),
                "the order '"
                    + one.id()
                    + "' is part of a loop, so its resources would wait for each other",
                "remove one of the orders "
                    + String.join(", ", looping)
                    + ", or change the order within a group"))
        .toList();
  }

  private Set<String> looping(ClusterState cluster) {
    List<OrderingConstraint> orders =
        Preferences.of(cluster).orderings().stream()
            .filter(order -> !point(order.first(), true).equals(point(order.then(), true)))
            .toList();
    cluster.resources().forEach(this::addBuiltIn);
    for (OrderingConstraint order : orders) {
      waits.putEdge(point(order.first(), false), point(order.first(), true));
      waits.putEdge(point(order.first(), true), point(order.then(), false));
    }
    prune();
    return orders.stream()
        .filter(order ->
            waits.nodes().contains(point(order.then(), false))
                && Graphs.reachableNodes(waits, point(order.then(), false))
                    .contains(point(order.first(), true)))
        .map(OrderingConstraint::id)
        .collect(toImmutableSet());
  }

  private void addBuiltIn(Resource resource) {
    waits.putEdge(end(resource, Task.START), begin(resource, Task.PROMOTE));
    waits.putEdge(end(resource, Task.DEMOTE), begin(resource, Task.STOP));
    List<Resource> parts = resource.children();
    for (Task task : TASKS) {
      waits.putEdge(begin(resource, task), end(resource, task));
      for (Resource part : parts) {
        waits.putEdge(begin(resource, task), begin(part, task));
        waits.putEdge(end(part, task), end(resource, task));
      }
    }
    if (resource.isGroup() && resource.metaIs(ResourceOption.ORDERED, true)) {
      for (int at = 1; at < parts.size(); at++) {
        waits.putEdge(end(parts.get(at - 1), Task.START), begin(parts.get(at), Task.START));
        waits.putEdge(end(parts.get(at), Task.STOP), begin(parts.get(at - 1), Task.STOP));
      }
    }
  }

  /** Speeds up the search: a vertex without incoming edges is in no loop, and is removed. */
  private void prune() {
    Deque<Point> open = new ArrayDeque<>(waits.nodes());
    while (!open.isEmpty()) {
      Point point = open.poll();
      if (waits.nodes().contains(point) && waits.inDegree(point) == 0) {
        open.addAll(waits.successors(point));
        waits.removeNode(point);
      }
    }
  }

  private static Point point(OrderingConstraint.End side, boolean end) {
    Resource resource = side.resource();
    return new Point(resource == null ? "" : resource.configId(), side.operation(), end);
  }

  private static Point begin(Resource resource, Task task) {
    return new Point(resource.configId(), task.word(), false);
  }

  private static Point end(Resource resource, Task task) {
    return new Point(resource.configId(), task.word(), true);
  }
}

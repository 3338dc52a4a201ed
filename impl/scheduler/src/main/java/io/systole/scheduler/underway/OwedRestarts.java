package io.systole.scheduler.underway;

import static java.util.Objects.requireNonNull;

import io.systole.scheduler.actions.Order;
import io.systole.scheduler.preferences.Relation;
import io.systole.scheduler.state.Node;
import io.systole.scheduler.state.Resource;
import io.systole.scheduler.state.Role;
import java.util.List;
import java.util.stream.Stream;

/**
 * A resource that is lost has no stop for its dependents to come before. So its start waits for
 * their stops. Otherwise a later plan would find it running, and have no reason for their restart.
 */
record OwedRestarts(UnderWay underWay, GraphDraft graph) {

  void order() {
    for (Order order : graph.plan().ordered().actions().orders()) {
      Resource first = order.first().resource();
      Resource then = order.then().resource();
      if (first != null && then != null && restarts(order, first, then)) {
        hold(first, order.first().task(), then, order.then().task());
      }
    }
  }

  private static boolean restarts(Order order, Resource first, Resource then) {
    return Order.has(order.flags(), Relation.FIRST_IMPLIES_THEN)
        && !Order.has(order.flags(), Relation.ASYMMETRIC)
        && activates(order.first().task())
        && activates(order.then().task())
        && !first.isWithin(then)
        && !then.isWithin(first);
  }

  private static boolean activates(String task) {
    return task.equals("start") || task.equals("promote");
  }

  private void hold(Resource first, String task, Resource then, String thenTask) {
    List<Vertex> activations =
        graph.within(first).filter(one -> one.isOrder() && one.is(task)).toList();
    boolean local = first.isClone() && then.isClone() && then.interleave();
    if (activations.isEmpty() || (!local && hasRole(first, task))) {
      return;
    }
    String undoing = thenTask.equals("start") ? "stop" : "demote";
    for (Vertex activation : activations) {
      Node node = requireNonNull(activation.node());
      List<Vertex> ends =
          Subjects.primitivesOf(then)
              .flatMap(dependent -> ends(dependent, undoing))
              .filter(end -> !local || end.element.attribute("on_node", "").equals(node.name()))
              .toList();
      if (!ends.isEmpty()) {
        Vertex.hold(List.of(activation), ends);
      }
    }
  }

  /** The stop of a resource that has the role comes after those of its dependents anyway. */
  private static boolean hasRole(Resource resource, String task) {
    if (task.equals("promote")) {
      return Subjects.primitivesOf(resource).anyMatch(one -> one.status().role() == Role.PROMOTED);
    }
    return resource.isGroup()
        ? resource.children().stream().allMatch(one -> !one.status().running().isEmpty())
        : !resource.status().running().isEmpty();
  }

  private Stream<Vertex> ends(Resource dependent, String task) {
    return Stream.concat(
        graph.of(dependent).stream().filter(one -> one.isOrder() && one.is(task)),
        underWay.entriesOf(dependent.nameOnNodes()).stream()
            .filter(one -> one.call().is(task) && underWay.runs(one))
            .map(graph::await));
  }
}

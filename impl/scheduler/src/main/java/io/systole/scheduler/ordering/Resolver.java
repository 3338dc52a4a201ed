package io.systole.scheduler.ordering;

import com.google.common.collect.ImmutableList;
import io.systole.kernel.Task;
import io.systole.scheduler.actions.Action;
import io.systole.scheduler.actions.Order;
import io.systole.scheduler.preferences.Relation;
import io.systole.scheduler.state.Resource;
import io.systole.scheduler.state.Role;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Turns orderings of resources' tasks into links between actions. */
final class Resolver {

  private final ActionGraph graph;

  Resolver(ActionGraph graph) {
    this.graph = graph;
  }

  void resolve() {
    for (Order order : graph.orders) {
      if (known(order)) {
        resolve(order);
      }
    }
    for (Order order : graph.orders) {
      if (!known(order)) {
        resolve(order);
      }
    }
  }

  private static boolean known(Order order) {
    return order.first().action() != null && order.then().action() != null;
  }

  private void resolve(Order order) {
    Resource firstResource = order.first().resource();
    if (firstResource == null) {
      linkAll(Objects.requireNonNull(order.first().action()), order, order.then().resource());
      return;
    }
    Resource thenResource = order.then().resource();
    for (Action each : firsts(order, firstResource, thenResource)) {
      linkAll(each, order, thenResource);
    }
  }

  private List<Action> firsts(Order order, Resource resource, @Nullable Resource thenResource) {
    Action known = order.first().action();
    if (known != null) {
      return ImmutableList.of(known);
    }
    Task task = order.first().task();
    long interval = order.first().interval();
    List<Action> found = graph.find(resource, order.first().operation(), interval);
    if (!found.isEmpty() || resource == thenResource) {
      return found;
    }
    Role role = graph.greatestRole(resource);
    boolean moot =
        interval == 0
            && ((task == Task.STOP && role == Role.STOPPED)
                || (task == Task.DEMOTE && role == Role.UNPROMOTED));
    if (moot) {
      return ImmutableList.of();
    }
    return ImmutableList.of(graph.addPlaceholder(resource, order.first().operation(), interval));
  }

  private void linkAll(Action first, Order order, @Nullable Resource thenResource) {
    Action known = order.then().action();
    List<Action> thens;
    if (known != null) {
      thens = ImmutableList.of(known);
    } else if (thenResource != null) {
      thens = graph.find(thenResource, order.then().operation(), order.then().interval());
    } else {
      return;
    }
    boolean clearsAway = first.abortsMigration() && first.resource() == thenResource;
    int implied = clearsAway ? Order.bits(Relation.FIRST_IMPLIES_THEN) : 0;
    for (Action then : thens) {
      graph.link(first, then, order.flags() & ~implied);
    }
  }
}

package io.systole.scheduler.ordering;

import com.google.common.collect.ImmutableList;
import io.systole.kernel.Task;
import io.systole.scheduler.actions.Action;
import io.systole.scheduler.actions.Ordering;
import io.systole.scheduler.preferences.OrderingRelation;
import io.systole.scheduler.state.Resource;
import io.systole.scheduler.state.Role;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Turns orderings of resources' tasks into links between actions. */
final class OrderingResolver {

  private final ActionGraph graph;

  OrderingResolver(ActionGraph graph) {
    this.graph = graph;
  }

  void resolve() {
    for (Ordering ordering : graph.orderings) {
      if (known(ordering)) {
        resolve(ordering);
      }
    }
    for (Ordering ordering : graph.orderings) {
      if (!known(ordering)) {
        resolve(ordering);
      }
    }
  }

  private static boolean known(Ordering ordering) {
    return ordering.first().action() != null && ordering.then().action() != null;
  }

  private void resolve(Ordering ordering) {
    Resource firstResource = ordering.first().resource();
    if (firstResource == null) {
      linkAll(
          Objects.requireNonNull(ordering.first().action()), ordering, ordering.then().resource());
      return;
    }
    Resource thenResource = ordering.then().resource();
    for (Action each : firsts(ordering, firstResource, thenResource)) {
      linkAll(each, ordering, thenResource);
    }
  }

  private List<Action> firsts(
      Ordering ordering, Resource resource, @Nullable Resource thenResource) {
    Action known = ordering.first().action();
    if (known != null) {
      return ImmutableList.of(known);
    }
    Task task = ordering.first().task();
    long interval = ordering.first().interval();
    List<Action> found = graph.find(resource, ordering.first().operation(), interval);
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
    return ImmutableList.of(graph.addPlaceholder(resource, ordering.first().operation(), interval));
  }

  private void linkAll(Action first, Ordering ordering, @Nullable Resource thenResource) {
    Action known = ordering.then().action();
    List<Action> thens;
    if (known != null) {
      thens = ImmutableList.of(known);
    } else if (thenResource != null) {
      thens = graph.find(thenResource, ordering.then().operation(), ordering.then().interval());
    } else {
      return;
    }
    boolean clearsAway = first.abortsMigration() && first.resource() == thenResource;
    int implied = clearsAway ? Ordering.bits(OrderingRelation.FIRST_IMPLIES_THEN) : 0;
    for (Action then : thens) {
      graph.link(first, then, ordering.flags() & ~implied);
    }
  }
}

package io.systole.scheduler.underway;

import io.systole.cib.history.Intent;
import io.systole.scheduler.actions.Action;
import io.systole.scheduler.state.Node;
import io.systole.scheduler.state.Resource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import static com.google.common.collect.ImmutableSet.toImmutableSet;
import io.systole.scheduler.underway.NotificationRound.Place;

/**
 * Keeps the notifications of one clone whole across plans. A plan that goes on with the same task
 * repeats no notification. Any other plan first notifies the instances of what has been done.
 */
final class CloneNotifications {
  private final GraphDraft graph;
  private final Dependents dependents;
  private final Resource clone;
  private final List<Intent> entries;
  private final List<Vertex> planned;

  /** The ends of the rounds that come before the plan. */
  private final List<Vertex> earlier = new ArrayList<>();

  CloneNotifications(UnderWay underWay, GraphDraft graph, Dependents dependents, Resource clone) {
    this.graph = graph;
    this.dependents = dependents;
    this.clone = clone;
    this.planned = graph.within(clone).toList();
    this.entries =
        Subjects.primitivesOf(clone)
            .map(Subjects::name)
            .distinct()
            .flatMap(name -> underWay.entriesOf(name).stream())
            .filter(one -> one.kept() && underWay.succeeds(one))
            .sorted(Comparator.comparing(Intent::key))
            .toList();
  }

  void add() {
    boolean first = true;
    for (String task : NotificationRound.TASKS) {
      NotificationRound round =
          new NotificationRound(clone, task, entries.stream().filter(one -> NotificationRound.taskOf(one).equals(task)).toList());
      List<Vertex> orders =
          planned.stream()
              .filter(one -> one.isOrder() && (one.is(task) || (one.is("notify") && one.meta("notify_operation").equals(task))))
              .toList();
      Map<Place, String> reached = round.reached(graph);
      Optional<Vertex> end = end(task);
      boolean goesOn =
          first && !orders.isEmpty() && round.notifications("post").findAny().isEmpty() && (end.isPresent() || reached.isEmpty());
      if (goesOn) {
        join(round, reached, orders);
      } else if (!round.entries().isEmpty()) {
        finish(round, reached);
      }
      keep(goesOn ? round.entries() : List.of(), orders, end);
      first &= orders.isEmpty();
    }
    planned.stream().filter(one -> !one.isProbe()).forEach(one -> earlier.forEach(one::waitFor));
  }

  /** The point at which all instances know that the task is done; empty if it is blocked. */
  private Optional<Vertex> end(String task) {
    return graph.of(clone).stream()
        .filter(one -> one.meta("notify_key_type").equals("confirmed-post") && one.meta("notify_operation").equals(task))
        .findFirst();
  }

  private void keep(List<Intent> begun, List<Vertex> orders, Optional<Vertex> end) {
    if (end.isEmpty()) {
      graph.keep(begun, orders.stream().filter(one -> isOfType(one, "pre")).toList());
    } else if (!orders.isEmpty()) {
      awaitAll(begun, end.get());
      graph.release(clone.id(), begun, orders).waitFor(end.get());
    }
  }

  private static boolean isOfType(Vertex vertex, String type) {
    return vertex.is("notify") && vertex.meta("notify_type").equals(type);
  }

  /** Makes one round of the one that has begun and the plan's. */
  private void join(NotificationRound round, Map<Place, String> reached, List<Vertex> orders) {
    for (Vertex order : round.entries().isEmpty() ? List.<Vertex>of() : orders) {
      Map<Place, String> announced = round.announced(order::meta);
      Place place = Place.of(order);
      if (isOfType(order, "pre")) {
        // Instances that start together are not notified before.
        if ((round.task().equals("start") && reached.containsKey(place))
            || round.notifications("pre")
                .anyMatch(sent -> Place.of(sent).equals(place) && round.announced(sent::meta).keySet().containsAll(announced.keySet()))) {
          order.skip();
        }
      } else if (isOfType(order, "post")) {
        announced.putAll(reached);
        if (!reached.isEmpty()) {
          order.putMeta(round.variables(announced, graph.plan().ordered()));
        }
        awaitAll(round.entries(), order);
      } else {
        awaitAll(round.notifications("pre").toList(), order);
      }
    }
  }

  /** Sends the notifications that a round still owes, before all else that concerns the clone. */
  private void finish(NotificationRound round, Map<Place, String> reached) {
    List<Vertex> owed = reached.isEmpty() ? List.of() : owed(round, reached);
    Vertex end = graph.release(clone.id(), round.entries(), owed);
    awaitAll(round.entries(), end);
    earlier.add(end);
    if (reached.isEmpty()) {
      return;
    }
    // A probe may find a further instance to notify.
    planned.stream().filter(one -> one.isProbe() && one.inputs.stream().allMatch(input -> input.action == null)).forEach(end::waitFor);
    for (Place place : reached.keySet()) {
      Node node = graph.plan().cluster().node(place.node());
      if (node != null) {
        dependents.byOrders(new Dependents.Begun(clone, round.task(), node, end), _ -> true);
      }
    }
  }

  private List<Vertex> owed(NotificationRound round, Map<Place, String> reached) {
    List<Intent> sent = round.notifications("post").toList();
    List<Intent> before = round.entries().stream().filter(one -> !sent.contains(one)).toList();
    Set<Place> notified = sent.stream().map(Place::of).collect(toImmutableSet());
    Map<String, String> variables = round.variables(reached, graph.plan().ordered());
    List<Vertex> owed = new ArrayList<>();
    for (Resource instance : Subjects.primitivesOf(clone).toList()) {
      for (Node node : instance.status().running()) {
        if (graph.host(node).isPresent() && !notified.contains(new Place(Subjects.name(instance), node.name()))) {
          Map<String, String> meta = graph.options(instance, "notify");
          meta.putAll(variables);
          String key = instance.id() + "_post_notify_" + round.task() + "_0";
          Vertex post = graph.owed(new Action.Name(instance, "notify", 0, key), node, meta);
          awaitAll(before, post);
          earlier.forEach(post::waitFor);
          dependents.uses(node, post);
          owed.add(post);
        }
      }
    }
    return owed;
  }

  private void awaitAll(List<Intent> begun, Vertex then) {
    begun.stream().filter(Intent::isOpen).map(graph::await).forEach(then::waitFor);
  }
}

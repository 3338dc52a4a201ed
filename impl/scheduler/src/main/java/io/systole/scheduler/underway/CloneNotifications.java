package io.systole.scheduler.underway;

import static com.google.common.collect.ImmutableSet.toImmutableSet;
import static java.util.Objects.requireNonNull;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Iterables;
import com.google.common.collect.Sets;
import io.systole.cib.graph.LedgerMarks;
import io.systole.cib.history.Duty;
import io.systole.cib.history.Intent;
import io.systole.kernel.NodeName;
import io.systole.scheduler.actions.Action;
import io.systole.scheduler.preferences.Duties;
import io.systole.scheduler.state.Node;
import io.systole.scheduler.state.Resource;
import io.systole.scheduler.underway.NotificationRound.Place;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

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

  /** The releases of rounds that are the only record of instances that may be lost. */
  private final List<Vertex> witnesses = new ArrayList<>();

  CloneNotifications(UnderWay underWay, GraphDraft graph, Dependents dependents, Resource clone) {
    this.graph = graph;
    this.dependents = dependents;
    this.clone = clone;
    this.planned = graph.within(clone).toList();
    this.entries =
        Subjects.primitivesOf(clone)
            .map(Resource::nameOnNodes)
            .distinct()
            .flatMap(name -> underWay.entriesOf(name).stream())
            .filter(one -> one.kept() && (underWay.succeeds(one) || hasFailed(one, graph)))
            .sorted(Comparator.comparing(Intent::key))
            .toList();
  }

  /** As in Pacemaker, instances are also notified after an operation whose agent has failed. */
  private static boolean hasFailed(Intent intent, GraphDraft graph) {
    Node node = graph.plan().cluster().node(intent.call().node().value());
    return intent.stage() == Intent.Stage.FAILED
        && intent.call().changesRole()
        && node != null
        && node.online();
  }

  void add() {
    Map<Place, String> lost = new LinkedHashMap<>();
    Stream.of("demote", "start", "promote").forEach(task -> lost.putAll(round(task).lost(graph)));
    lost.putAll(fenced("stop"));
    lost.keySet().removeAll(round("stop").listed("stop").keySet());
    lost.keySet().removeAll(round("stop").reached(graph).keySet());
    Map<Place, String> demoted = fenced("demote");
    demoted.keySet().removeAll(round("demote").listed("demote").keySet());
    boolean first = lost.isEmpty();
    for (String task : NotificationRound.TASKS) {
      NotificationRound round = round(task);
      List<Vertex> orders = orders(task);
      Map<Place, String> reached = round.reached(graph);
      Optional<Vertex> end = end(task);
      boolean goesOn =
          first && !orders.isEmpty() && round.isOpen() && (end.isPresent() || reached.isEmpty());
      if (goesOn) {
        join(round, reached, orders);
      } else if (!round.entries().isEmpty()) {
        finish(round, reached);
      }
      keep(goesOn ? round.entries() : List.of(), orders, end)
          .filter(_ -> task.equals("demote") && lost.isEmpty())
          .ifPresent(witnesses::add);
      first &= orders.isEmpty();
    }
    if (!demoted.isEmpty()) {
      report("demote", demoted);
    }
    List<Vertex> announcing = lost.isEmpty() ? announcements("stop") : report("stop", lost);
    Stream.of("demote", "stop").forEach(this::oweForFencings);
    witnesses.forEach(release -> announcing.forEach(release::waitFor));
    planned.stream().filter(one -> !one.isProbe()).forEach(one -> earlier.forEach(one::waitFor));
    awaitDecidingProbes();
  }

  /**
   * A node that has returned from a fencing looks like one that was cleaned up. If its instance was
   * lost, the others must learn of that stop first. So the clone is planned again after the probe.
   */
  private void awaitDecidingProbes() {
    List<Vertex> probes =
        NotificationRound.TASKS.stream()
            .flatMap(task -> round(task).decidingProbes(graph))
            .distinct()
            .toList();
    probes.forEach(probe -> probe.mark(LedgerMarks.REPLANS));
    planned.stream().filter(one -> !one.isProbe()).forEach(one -> probes.forEach(one::waitFor));
  }

  private NotificationRound round(String task) {
    return new NotificationRound(
        clone,
        task,
        entries.stream().filter(one -> NotificationRound.taskOf(one).equals(task)).toList());
  }

  /** The planned operations of a task, and their notifications. */
  private List<Vertex> orders(String task) {
    return planned.stream()
        .filter(one ->
            one.isOrder()
                && (one.is(task)
                    || (one.is("notify") && one.meta("notify_operation").equals(task))))
        .toList();
  }

  private List<Vertex> announcements(String task) {
    return orders(task).stream().filter(one -> isOfType(one, "pre")).toList();
  }

  /** The instances that a fencing has ended before any other instance was notified of a task. */
  private Map<Place, String> fenced(String task) {
    Map<Place, String> fenced = new LinkedHashMap<>();
    for (Duty duty : Duties.stored(graph.plan().cluster())) {
      Resource instance = graph.plan().cluster().resource(duty.resource());
      Node node = graph.plan().cluster().node(duty.node().value());
      if (duty.task() == notification(task)
          && instance != null
          && instance.isWithin(clone)
          && node != null
          && !graph.subjects().runs(instance.nameOnNodes(), node)) {
        fenced.put(new Place(instance.nameOnNodes(), node.name()), instance.id());
      }
    }
    return fenced;
  }

  /** A fencing erases the history from which its notifications are planned, so they are duties. */
  private void oweForFencings(String task) {
    Map<Place, String> fenced = new LinkedHashMap<>();
    planned.stream()
        .filter(one -> one.is(task) && !one.isOrder() && one.node() != null)
        .filter(one -> requireNonNull(one.resource()).isPrimitive())
        .forEach(one -> fenced.put(Place.of(one), requireNonNull(one.resource()).id()));
    owe(task, fenced, announcements(task))
        .ifPresent(end ->
            orders(task).stream()
                .filter(one -> isOfType(one, "post"))
                .forEach(one -> one.waitFor(end)));
  }

  private Optional<Vertex> owe(String task, Map<Place, String> fenced, List<Vertex> announcements) {
    List<Duty> duties = new ArrayList<>();
    fenced.forEach((place, id) ->
        duties.add(new Duty(id, new NodeName(place.node()), notification(task), 0, "")));
    return duties.isEmpty() || announcements.isEmpty()
        ? Optional.empty()
        : Optional.of(graph.discharge(duties, announcements));
  }

  private static Duty.Task notification(String task) {
    return task.equals("stop") ? Duty.Task.NOTIFY_STOP : Duty.Task.NOTIFY_DEMOTE;
  }

  /**
   * Reports the demotion or stop of instances that were fenced. No plan has that action any more.
   * Returns the notifications before it.
   */
  private List<Vertex> report(String task, Map<Place, String> lost) {
    NotificationRound round = new NotificationRound(clone, task, round("demote").entries());
    List<Vertex> before = send(round, "pre", lost, ImmutableSet.of());
    earlier.add(owe(task, lost, before).orElseGet(() -> graph.point(clone.id(), before)));
    List<Vertex> after = send(round, "post", lost, ImmutableSet.of());
    earlier.add(
        graph.release(
            clone.id(), List.of(), ImmutableList.copyOf(Iterables.concat(before, after))));
    return before;
  }

  /** The point at which all instances know that the task is done; empty if it is blocked. */
  private Optional<Vertex> end(String task) {
    return graph.of(clone).stream()
        .filter(one ->
            one.meta("notify_key_type").equals("confirmed-post")
                && one.meta("notify_operation").equals(task))
        .findFirst();
  }

  /** Returns the release of the plan's round, if it has one that can end. */
  private Optional<Vertex> keep(List<Intent> begun, List<Vertex> orders, Optional<Vertex> end) {
    if (end.isEmpty() || orders.isEmpty()) {
      graph.keep(begun, orders.stream().filter(one -> isOfType(one, "pre")).toList());
      return Optional.empty();
    }
    awaitAll(begun, end.get());
    Vertex release = graph.release(clone.id(), begun, orders);
    release.waitFor(end.get());
    return Optional.of(release);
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
            || round
                .notifications("pre")
                .anyMatch(sent ->
                    Place.of(sent).equals(place)
                        && round.announced(sent::meta).keySet().containsAll(announced.keySet()))) {
          order.skip();
        }
      } else if (isOfType(order, "post")) {
        announced.putAll(reached);
        if (!reached.isEmpty()) {
          order.putMeta(round.variables("post", announced, graph.plan().ordered()));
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
    Vertex end = graph.point(clone.id(), owed);
    Vertex release = graph.release(clone.id(), round.entries(), owed);
    release.waitFor(end);
    // The entries of two rounds of one task must not mix.
    if (!round.task().equals("stop")
        && (!round.task().equals("demote") || orders("demote").isEmpty())) {
      witnesses.add(release);
    }
    awaitAll(round.entries(), end);
    earlier.add(end);
    // A probe may find a further instance to notify, or that one was lost.
    for (Vertex probe : planned) {
      if (probe.isFirstProbe()) {
        probe.mark(LedgerMarks.REPLANS);
        end.waitFor(probe);
      }
    }
    for (Place place : reached.keySet()) {
      Node node = graph.plan().cluster().node(place.node());
      if (node != null) {
        dependents.byOrders(new Dependents.Begun(clone, round.task(), node, end), _ -> true);
      }
    }
  }

  private List<Vertex> owed(NotificationRound round, Map<Place, String> reached) {
    Set<Intent> sent = round.notifications("post").collect(toImmutableSet());
    List<Intent> before = round.entries().stream().filter(one -> !sent.contains(one)).toList();
    // A fencing does not wait for the notifications before it.
    List<Vertex> late =
        sent.isEmpty() && before.stream().allMatch(one -> one.call().is("notify"))
            ? send(round, "pre", reached, before.stream().map(Place::of).collect(toImmutableSet()))
            : List.of();
    List<Vertex> owed =
        send(round, "post", reached, sent.stream().map(Place::of).collect(toImmutableSet()));
    for (Vertex post : owed) {
      awaitAll(before, post);
      late.forEach(post::waitFor);
    }
    return ImmutableList.copyOf(Iterables.concat(late, owed));
  }

  /**
   * Notifies the active instances, other than those that have it or should have stopped. An
   * unmanaged one takes part only in a round that has reached it before.
   */
  private List<Vertex> send(
      NotificationRound round, String type, Map<Place, String> subjects, Set<Place> notified) {
    Map<String, String> variables = round.variables(type, subjects, graph.plan().ordered());
    Set<Place> spared =
        round.task().equals("stop") ? Sets.union(notified, subjects.keySet()) : notified;
    List<Vertex> all = new ArrayList<>();
    for (Resource instance : Subjects.primitivesOf(clone).toList()) {
      for (Node node : instance.status().running()) {
        Place place = new Place(instance.nameOnNodes(), node.name());
        if (graph.host(node).isPresent()
            && !spared.contains(place)
            && (instance.status().managed() || round.hasReached(place))) {
          Map<String, String> meta = graph.options(instance, "notify");
          meta.putAll(variables);
          String key = instance.id() + "_" + type + "_notify_" + round.task() + "_0";
          Vertex order = graph.owed(new Action.Name(instance, "notify", 0, key), node, meta);
          earlier.forEach(order::waitFor);
          dependents.uses(node, order);
          all.add(order);
        }
      }
    }
    return all;
  }

  private void awaitAll(List<Intent> begun, Vertex then) {
    begun.stream().filter(Intent::isOpen).map(graph::await).forEach(then::waitFor);
  }
}

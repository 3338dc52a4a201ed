package io.systole.scheduler.ordering;

import static com.google.common.collect.ImmutableSet.toImmutableSet;
import static java.util.Objects.requireNonNull;

import com.google.common.collect.Iterables;
import com.google.common.collect.Maps;
import com.google.common.collect.Sets;
import io.systole.cib.history.Duty;
import io.systole.cib.history.Intent;
import io.systole.kernel.NodeName;
import io.systole.kernel.Task;
import io.systole.scheduler.actions.Action;
import io.systole.scheduler.ordering.NotificationRound.Place;
import io.systole.scheduler.state.Node;
import io.systole.scheduler.state.Resource;
import io.systole.scheduler.state.Role;
import io.systole.scheduler.underway.LedgerNames;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Keeps the notifications of one clone complete across plans. A plan that continues the same task
 * repeats no notification. Any other plan first notifies the instances of the finished operations.
 */
final class CloneNotifications {

  /** The objects that the notifications of all clones share. */
  record Shared(
      LiveActions agenda,
      NotificationRounds rounds,
      RunningOperationLinks begun,
      DutyRecorder duties) {}

  private final Shared shared;
  private final LiveActions agenda;
  private final Resource clone;
  private final List<Action> planned;

  /** The ends of the notification rounds that earlier plans have begun. */
  private final List<Action> earlier = new ArrayList<>();

  CloneNotifications(Shared shared, Resource clone) {
    this.shared = shared;
    this.agenda = shared.agenda;
    this.clone = clone;
    this.planned = agenda.within(clone).toList();
  }

  void add() {
    boolean first = true;
    for (Task task : NotificationRound.TASKS) {
      NotificationRound round = shared.rounds.of(clone, task);
      List<Action> orders = orders(task);
      Map<Place, String> reached = round.reached(shared.rounds::isGone);
      Optional<Action> end = end(task);
      boolean goesOn =
          first && !orders.isEmpty() && round.isOpen() && (end.isPresent() || reached.isEmpty());
      if (goesOn) {
        join(round, reached, orders);
      } else if (!round.entries().isEmpty()) {
        finish(round, reached);
      }
      keep(goesOn ? round.entries() : List.of(), orders, end);
      first &= orders.isEmpty();
    }
    Stream.of(Task.DEMOTE, Task.STOP).forEach(this::oweForFencings);
    List<Action> probes = decidingProbes();
    probes.forEach(agenda::replanAfter);
    for (Action action : Iterables.filter(planned, one -> !one.isProbe())) {
      agenda.order(Stream.concat(earlier.stream(), probes.stream()), action);
    }
    reconnections().forEach(agenda::replanAfter);
    agenda.hold(reconnections(), planned.stream().filter(agenda::isOrder));
  }

  /**
   * A node that has returned from a fencing looks like a node that was cleaned up. If its instance
   * was lost, the other instances must be notified first. So the DC plans again after these probes.
   */
  private List<Action> decidingProbes() {
    return NotificationRound.TASKS.stream()
        .flatMap(task -> shared.rounds.of(clone, task).listed("active").keySet().stream())
        .distinct()
        .flatMap(place ->
            Stream.ofNullable(agenda.cluster.node(place.node()))
                .filter(node -> !agenda.subjects.runs(place.name(), node))
                .flatMap(node -> agenda.of(place.name(), node)))
        .filter(agenda::isFirstProbe)
        .toList();
  }

  /** The planned operations of a task, and their notifications. */
  private List<Action> orders(Task task) {
    return planned.stream()
        .filter(one ->
            agenda.isOrder(one, task)
                || (agenda.isOrder(one, Task.NOTIFY) && agenda.notified(one) == task))
        .toList();
  }

  private Stream<Action> notifications(List<Action> orders, String type) {
    return orders.stream().filter(one -> isOfType(one, type));
  }

  private boolean isOfType(Action action, String type) {
    return action.is(Task.NOTIFY) && agenda.meta(action, "notify_type").equals(type);
  }

  /** A fencing erases the history from which its notifications are planned, so they are duties. */
  private void oweForFencings(Task task) {
    Map<Place, String> fenced = new LinkedHashMap<>(shared.rounds.fenced(clone, task));
    planned.stream()
        .filter(one -> one.is(task) && !agenda.isOrder(one) && one.node() != null)
        .filter(one -> !agenda.ordered.optional(one))
        .filter(one -> requireNonNull(one.resource()).isPrimitive())
        .forEach(one -> fenced.put(Place.of(one), requireNonNull(one.resource()).id()));
    List<Action> announcements = notifications(orders(task), "pre").toList();
    Set<Place> announced = shared.rounds.of(clone, task).listed(task.word()).keySet();
    if (!fenced.isEmpty() && !announcements.isEmpty()) {
      agenda.order(
          shared.duties.oweUntil(duties(task, fenced), announcements),
          notifications(orders(task), "post"));
    } else if (!fenced.isEmpty() && hasToWait()) {
      fenced.keySet().removeAll(announced);
      shared.duties.postpone(duties(task, fenced));
    }
    Map<Place, String> unlisted =
        Maps.filterKeys(
            toBeFenced(task), place -> !fenced.containsKey(place) && !announced.contains(place));
    shared.duties.postpone(duties(task, unlisted));
    if (!announcements.isEmpty()) {
      unlisted.keySet().stream()
          .map(this::node)
          // The fencing of a guest is the stop of its machine, which may wait for this clone.
          .filter(node -> !node.isGuest())
          .distinct()
          .forEach(node -> agenda.order(planAfterFencing(node, task), announcements.stream()));
    }
  }

  /** Only the plan after this fencing lists the node's instance, so it sends the notifications. */
  private Action planAfterFencing(Node node, Task task) {
    return agenda.ledger.replan(
        new NodeName(node.name()),
        clone.id() + "_" + task + "_fenced_0",
        agenda.on(node).filter(Action::isFencing).toList());
  }

  /** Whether an instance may be active that only a later plan can notify. */
  private boolean hasToWait() {
    List<Place> unseen = unseen();
    planned.stream()
        .filter(one -> one.isProbe() && agenda.isOrder(one) && unseen.contains(Place.of(one)))
        .forEach(agenda::replanAfter);
    return !unseen.isEmpty()
        || !reconnections().isEmpty()
        || (clone.primitives().anyMatch(this::isUntouchable) && orders(Task.START).isEmpty());
  }

  /** The instances with a claim that only a probe can show, as after a refresh. */
  private List<Place> unseen() {
    return claimed()
        .filter(place -> !agenda.subjects.runs(place.name(), node(place)))
        .filter(place -> agenda.on(node(place)).noneMatch(Action::isFencing))
        .toList();
  }

  /** A remote node only seems lost after a refresh of its connection or machine. */
  private Stream<Action> probesOfLostNodes() {
    return claimed()
        .map(this::node)
        .filter(node -> agenda.host(node).isEmpty())
        .flatMap(
            node -> Stream.concat(Stream.ofNullable(node.connection()), node.machine().stream()))
        .flatMap(agenda::of)
        .filter(Action::isProbe);
  }

  private Stream<Place> claimed() {
    Set<String> names = clone.primitives().map(Resource::nameOnNodes).collect(toImmutableSet());
    return agenda.underWay.claims().stream()
        .filter(claim -> names.contains(claim.resource()))
        .flatMap(claim ->
            Stream.ofNullable(agenda.cluster.node(claim.node().value()))
                .map(node -> new Place(claim.resource(), node.name())));
  }

  private Node node(Place place) {
    return requireNonNull(agenda.cluster.node(place.node()));
  }

  private boolean isUntouchable(Resource instance) {
    return !agenda.assignment().managed(instance)
        && instance.status().running().stream().anyMatch(LedgerNames::isReachable);
  }

  /** The instances whose role a planned fencing ends, even if their own actions are blocked. */
  private Map<Place, String> toBeFenced(Task task) {
    Map<Place, String> all = new LinkedHashMap<>();
    for (Resource instance : clone.primitives().toList()) {
      if (task == Task.STOP || instance.status().role() == Role.PROMOTED) {
        instance.status().running().stream()
            .filter(node ->
                !LedgerNames.isReachable(node) && agenda.on(node).anyMatch(Action::isFencing))
            .forEach(
                node -> all.put(new Place(instance.nameOnNodes(), node.name()), instance.id()));
      }
    }
    return all;
  }

  private static List<Duty> duties(Task task, Map<Place, String> instances) {
    return instances.entrySet().stream()
        .map(one ->
            new Duty(
                one.getValue(),
                new NodeName(one.getKey().node()),
                NotificationRounds.notification(task),
                "",
                ""))
        .toList();
  }

  /** The confirmed-post pseudo-action of the task; empty if it is blocked. */
  private Optional<Action> end(Task task) {
    return agenda
        .of(clone)
        .filter(one ->
            agenda.meta(one, "notify_key_type").equals("confirmed-post")
                && agenda.notified(one) == task)
        .findFirst();
  }

  /** The ledger keeps the entries of the plan's round until its end. */
  private void keep(List<Intent> begun, List<Action> orders, Optional<Action> end) {
    if (end.isEmpty() || orders.isEmpty()) {
      agenda.ledger.keep(begun, notifications(orders, "pre").toList());
    } else {
      awaitAll(begun, end.get());
      agenda.order(end.get(), agenda.ledger.release(clone.id(), begun, orders));
    }
  }

  /** Merges the round that has begun with the plan's round. */
  private void join(NotificationRound round, Map<Place, String> reached, List<Action> orders) {
    for (Action order : round.entries().isEmpty() ? List.<Action>of() : orders) {
      Map<Place, String> announced = round.announced(name -> agenda.meta(order, name));
      Place place = Place.of(order);
      if (isOfType(order, "pre")) {
        // Instances that start together receive no pre-notification.
        if ((round.task() == Task.START && reached.containsKey(place))
            || round.hasAnnounced(announced.keySet(), place)) {
          agenda.skip(order);
        }
      } else if (isOfType(order, "post")) {
        announced.putAll(reached);
        if (!reached.isEmpty()) {
          agenda.putMeta(order, round.variables("post", announced, agenda.ordered));
        }
        awaitAll(round.entries(), order);
      } else {
        awaitAll(round.notifications("pre").toList(), order);
      }
    }
  }

  /** Sends the notifications that a round still owes, before all other actions of the clone. */
  private void finish(NotificationRound round, Map<Place, String> reached) {
    List<Action> owed = reached.isEmpty() ? List.of() : owed(round, reached);
    Action end = agenda.ledger.point(clone.id(), owed);
    Action release = agenda.ledger.release(clone.id(), round.entries(), owed);
    agenda.order(end, release);
    agenda.order(reconnections().stream(), release);

    // The entries may be the only record of an instance that was fenced.
    shared.duties.storeBefore(release);
    awaitAll(round.entries(), end);
    earlier.add(end);
    // A probe may find a further instance to notify, or that one was lost.
    for (Action probe :
        Stream.concat(planned.stream(), probesOfLostNodes())
            .filter(agenda::isFirstProbe)
            .toList()) {
      agenda.replanAfter(probe);
      agenda.order(probe, end);
    }
    reached.keySet().stream()
        .flatMap(place -> Stream.ofNullable(agenda.cluster.node(place.node())))
        .forEach(node ->
            shared.begun.byOrders(
                new RunningOperationLinks.Begun(clone, round.task(), node, end), _ -> true));
  }

  /**
   * Adds post-notifications for the active instances, unless they are notified or should have
   * stopped. An unmanaged or stopping instance is notified only if the round has already called it.
   */
  private List<Action> owed(NotificationRound round, Map<Place, String> reached) {
    Set<Intent> sent = round.notifications("post").collect(toImmutableSet());
    List<Intent> before = round.entries().stream().filter(one -> !sent.contains(one)).toList();
    Set<Place> notified = sent.stream().map(Place::of).collect(toImmutableSet());
    Set<Place> spared =
        round.task() == Task.STOP ? Sets.union(notified, reached.keySet()) : notified;
    Map<String, String> variables = round.variables("post", reached, agenda.ordered);
    List<Action> all = new ArrayList<>();
    for (Resource instance : clone.primitives().toList()) {
      for (Node node : instance.status().running()) {
        Place place = new Place(instance.nameOnNodes(), node.name());
        if (agenda.host(node).isPresent()
            && !spared.contains(place)
            && (round.hasReached(place)
                || (instance.status().managed() && staysActive(instance)))) {
          String key = instance.id() + "_post_notify_" + round.task() + "_0";
          Action order =
              agenda.owe(new Action.Name(instance, Task.NOTIFY, 0, key), node, variables);
          agenda.order(earlier.stream(), order);
          awaitAll(before, order);
          shared.begun.uses(node, order);
          all.add(order);
        }
      }
    }
    return all;
  }

  /** An instance on a remote node without a connection can be notified only after these starts. */
  private List<Action> reconnections() {
    return clone
        .primitives()
        .flatMap(instance -> instance.status().running().stream())
        .filter(node -> !node.isMember() && agenda.host(node).isEmpty())
        .filter(node -> agenda.on(node).noneMatch(Action::isFencing))
        .flatMap(node -> Stream.ofNullable(node.connection()))
        .flatMap(agenda::of)
        .filter(one -> one.is(Task.START))
        .distinct()
        .toList();
  }

  private boolean staysActive(Resource instance) {
    return agenda.assignment().node(instance) != null
        || !agenda.ordered.isPlanned(instance, Task.STOP);
  }

  private void awaitAll(List<Intent> begun, Action then) {
    agenda.order(begun.stream().filter(Intent::isOpen).map(agenda.ledger::begun), then);
  }
}

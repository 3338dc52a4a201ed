package io.systole.scheduler.ordering;

import static com.google.common.collect.ImmutableSet.toImmutableSet;
import static java.util.Objects.requireNonNull;

import com.google.common.collect.Iterables;
import com.google.common.collect.Maps;
import com.google.common.collect.Sets;
import io.systole.cib.history.Duty;
import io.systole.cib.history.LedgerEntry;
import io.systole.kernel.NodeName;
import io.systole.kernel.Task;
import io.systole.scheduler.actions.Action;
import io.systole.scheduler.ordering.NotificationRound.Place;
import io.systole.scheduler.state.Node;
import io.systole.scheduler.state.Resource;
import io.systole.scheduler.state.Role;
import io.systole.scheduler.underway.LedgerNameResolver;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Completes a clone's notifications if a new plan interrupts them. If the new plan continues the
 * same task, such as a start, no notification is repeated. Otherwise the new plan first sends the
 * post-notifications for the operations that have finished.
 */
final class CloneNotifications {

  record Shared(
      LivePlanActions live,
      NotificationRounds rounds,
      RunningOperationOrderings begun,
      DutyRecorder duties) {}

  private final Shared shared;
  private final LivePlanActions live;
  private final Resource clone;
  private final List<Action> planned;

  /** The actions that mark the ends of the notification rounds from earlier plans. */
  private final List<Action> earlier = new ArrayList<>();

  CloneNotifications(Shared shared, Resource clone) {
    this.shared = shared;
    this.live = shared.live;
    this.clone = clone;
    this.planned = live.within(clone).toList();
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
    probes.forEach(live::replanAfter);
    for (Action action : Iterables.filter(planned, one -> !one.isProbe())) {
      live.order(Stream.concat(earlier.stream(), probes.stream()), action);
    }
    reconnections().forEach(live::replanAfter);
    live.hold(reconnections(), planned.stream().filter(live::isOrder));
  }

  /**
   * The probes of instances that earlier notifications listed as active, but that have no history
   * now. Such an instance was either fenced, or still runs and was only cleaned up. The DC plans
   * again after these probes, so that the other instances can be notified of a loss.
   */
  private List<Action> decidingProbes() {
    return NotificationRound.TASKS.stream()
        .flatMap(task -> shared.rounds.of(clone, task).listed("active").keySet().stream())
        .distinct()
        .flatMap(place ->
            Stream.ofNullable(live.cluster.node(place.node()))
                .filter(node -> !live.subjects.runs(place.name(), node))
                .flatMap(node -> live.of(place.name(), node)))
        .filter(live::isFirstProbe)
        .toList();
  }

  private List<Action> orders(Task task) {
    return planned.stream()
        .filter(one ->
            live.isOrder(one, task)
                || (live.isOrder(one, Task.NOTIFY) && live.notified(one) == task))
        .toList();
  }

  private Stream<Action> notifications(List<Action> orders, String type) {
    return orders.stream().filter(one -> isOfType(one, type));
  }

  private boolean isOfType(Action action, String type) {
    return action.is(Task.NOTIFY) && live.meta(action, "notify_type").equals(type);
  }

  /** Stores fenced instances as duties, so that later plans can still notify the others. */
  private void oweForFencings(Task task) {
    Map<Place, String> fenced = new LinkedHashMap<>(shared.rounds.fenced(clone, task));
    planned.stream()
        .filter(one -> one.is(task) && !live.isOrder(one) && one.node() != null)
        .filter(one -> !live.ordered.optional(one))
        .filter(one -> requireNonNull(one.resource()).isPrimitive())
        .forEach(one -> fenced.put(Place.of(one), requireNonNull(one.resource()).id()));
    List<Action> announcements = notifications(orders(task), "pre").toList();
    Set<Place> announced = shared.rounds.of(clone, task).listed(task.word()).keySet();
    if (!fenced.isEmpty() && !announcements.isEmpty()) {
      live.order(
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
          // Do not delay the notifications until a guest is fenced. That fencing stops the guest's
          // VM, and the VM's stop may wait for this clone.
          .filter(node -> !node.isGuest())
          .distinct()
          .forEach(node -> live.order(planAfterFencing(node, task), announcements.stream()));
    }
  }

  /** Plans again after a fencing, so that the next plan notifies the clone of the loss. */
  private Action planAfterFencing(Node node, Task task) {
    return live.ledger.replan(
        new NodeName(node.name()),
        clone.id() + "_" + task + "_fenced_0",
        live.on(node).filter(Action::isFencing).toList());
  }

  /** Whether to postpone notifications until a later plan can reach all active instances. */
  private boolean hasToWait() {
    List<Place> unseen = unseen();
    planned.stream()
        .filter(one -> one.isProbe() && live.isOrder(one) && unseen.contains(Place.of(one)))
        .forEach(live::replanAfter);
    return !unseen.isEmpty()
        || !reconnections().isEmpty()
        || (clone.primitives().anyMatch(this::isUntouchable) && orders(Task.START).isEmpty());
  }

  /** The instances that may run according to the ledger, but not according to the history. */
  private List<Place> unseen() {
    return claimed()
        .filter(place -> !live.subjects.runs(place.name(), node(place)))
        .filter(place -> live.on(node(place)).noneMatch(Action::isFencing))
        .toList();
  }

  /** The probes that check whether a seemingly lost remote node or guest is in fact still up. */
  private Stream<Action> probesOfLostNodes() {
    return claimed()
        .map(this::node)
        .filter(node -> live.host(node).isEmpty())
        .flatMap(
            node -> Stream.concat(Stream.ofNullable(node.connection()), node.machine().stream()))
        .flatMap(live::of)
        .filter(Action::isProbe);
  }

  private Stream<Place> claimed() {
    Set<String> names = clone.primitives().map(Resource::nameOnNodes).collect(toImmutableSet());
    return live.underWay.claims().stream()
        .filter(claim -> names.contains(claim.resource()))
        .flatMap(claim ->
            Stream.ofNullable(live.cluster.node(claim.node().value()))
                .map(node -> new Place(claim.resource(), node.name())));
  }

  private Node node(Place place) {
    return requireNonNull(live.cluster.node(place.node()));
  }

  private boolean isUntouchable(Resource instance) {
    return !live.assignment().managed(instance)
        && instance.status().running().stream().anyMatch(LedgerNameResolver::isReachable);
  }

  /** The instances that a planned fencing demotes or stops, even if their actions are blocked. */
  private Map<Place, String> toBeFenced(Task task) {
    Map<Place, String> all = new LinkedHashMap<>();
    for (Resource instance : clone.primitives().toList()) {
      if (task == Task.STOP || instance.status().role() == Role.PROMOTED) {
        instance.status().running().stream()
            .filter(node ->
                !LedgerNameResolver.isReachable(node) && live.on(node).anyMatch(Action::isFencing))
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

  /** The pseudo-action that follows the task's last post-notification; empty if blocked. */
  private Optional<Action> end(Task task) {
    return live.of(clone)
        .filter(one ->
            live.meta(one, "notify_key_type").equals("confirmed-post")
                && live.notified(one) == task)
        .findFirst();
  }

  /** Keeps a task's ledger entries until its last post-notification, for use by later plans. */
  private void keep(List<LedgerEntry> begun, List<Action> orders, Optional<Action> end) {
    if (end.isEmpty() || orders.isEmpty()) {
      live.ledger.keep(begun, notifications(orders, "pre").toList());
    } else {
      awaitAll(begun, end.get());
      live.order(end.get(), live.ledger.release(clone.id(), begun, orders));
    }
  }

  /** Merges this plan's notifications with those that an earlier plan sent for the same task. */
  private void join(NotificationRound round, Map<Place, String> reached, List<Action> orders) {
    for (Action order : round.entries().isEmpty() ? List.<Action>of() : orders) {
      Map<Place, String> announced = round.announced(name -> live.meta(order, name));
      Place place = Place.of(order);
      if (isOfType(order, "pre")) {
        // Do not repeat a pre-notification from an earlier plan. Also send none to an instance that
        // the earlier plan has started: a starting instance gets only the post-notification.
        if ((round.task() == Task.START && reached.containsKey(place))
            || round.hasAnnounced(announced.keySet(), place)) {
          live.skip(order);
        }
      } else if (isOfType(order, "post")) {
        announced.putAll(reached);
        if (!reached.isEmpty()) {
          live.putMeta(order, round.variables("post", announced, live.ordered));
        }
        awaitAll(round.entries(), order);
      } else {
        awaitAll(round.notifications("pre").toList(), order);
      }
    }
  }

  /** Sends the post-notifications that an earlier plan left out, before the clone's other work. */
  private void finish(NotificationRound round, Map<Place, String> reached) {
    List<Action> owed = reached.isEmpty() ? List.of() : owed(round, reached);
    Action end = live.ledger.point(clone.id(), owed);
    Action release = live.ledger.release(clone.id(), round.entries(), owed);
    live.order(end, release);
    live.order(reconnections().stream(), release);

    // The release drops ledger entries that may be the only record of a fenced instance. So store
    // the duty to notify the other instances first.
    shared.duties.storeBefore(release);
    awaitAll(round.entries(), end);
    earlier.add(end);
    // Wait for the probes, which may find a further instance to notify, or a lost instance.
    for (Action probe :
        Stream.concat(planned.stream(), probesOfLostNodes()).filter(live::isFirstProbe).toList()) {
      live.replanAfter(probe);
      live.order(probe, end);
    }
    reached.keySet().stream()
        .flatMap(place -> Stream.ofNullable(live.cluster.node(place.node())))
        .forEach(node ->
            shared.begun.byOrders(
                new RunningOperationOrderings.Begun(clone, round.task(), node, end), _ -> true));
  }

  /**
   * Adds the post-notifications that an earlier plan did not get to send. They go to the running
   * instances, except those whose own stop is being reported. An unmanaged or stopping instance is
   * included only if the earlier plan has already sent it an order for this task.
   */
  private List<Action> owed(NotificationRound round, Map<Place, String> reached) {
    Set<LedgerEntry> sent = round.notifications("post").collect(toImmutableSet());
    List<LedgerEntry> before = round.entries().stream().filter(one -> !sent.contains(one)).toList();
    Set<Place> notified = sent.stream().map(Place::of).collect(toImmutableSet());
    Set<Place> spared =
        round.task() == Task.STOP ? Sets.union(notified, reached.keySet()) : notified;
    Map<String, String> variables = round.variables("post", reached, live.ordered);
    List<Action> all = new ArrayList<>();
    for (Resource instance : clone.primitives().toList()) {
      for (Node node : instance.status().running()) {
        Place place = new Place(instance.nameOnNodes(), node.name());
        if (live.host(node).isPresent()
            && !spared.contains(place)
            && (round.hasReached(place)
                || (instance.status().managed() && staysActive(instance)))) {
          String key = instance.id() + "_post_notify_" + round.task() + "_0";
          Action order = live.owe(new Action.Name(instance, Task.NOTIFY, 0, key), node, variables);
          live.order(earlier.stream(), order);
          awaitAll(before, order);
          shared.begun.uses(node, order);
          all.add(order);
        }
      }
    }
    return all;
  }

  /** The starts of the connections that are needed to notify instances on remote nodes. */
  private List<Action> reconnections() {
    return clone
        .primitives()
        .flatMap(instance -> instance.status().running().stream())
        .filter(node -> !node.isMember() && live.host(node).isEmpty())
        .filter(node -> live.on(node).noneMatch(Action::isFencing))
        .flatMap(node -> Stream.ofNullable(node.connection()))
        .flatMap(live::of)
        .filter(one -> one.is(Task.START))
        .distinct()
        .toList();
  }

  private boolean staysActive(Resource instance) {
    return live.assignment().node(instance) != null || !live.ordered.isPlanned(instance, Task.STOP);
  }

  private void awaitAll(List<LedgerEntry> begun, Action then) {
    live.order(begun.stream().filter(LedgerEntry::isOpen).map(live.ledger::begun), then);
  }
}

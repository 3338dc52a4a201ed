package io.systole.scheduler.actions;

import static io.systole.scheduler.preferences.OrderingRelation.FIRST_IMPLIES_THEN;
import static java.util.Objects.requireNonNull;

import io.systole.cib.history.Duty;
import io.systole.cib.options.ClusterOption;
import io.systole.cib.values.Score;
import io.systole.kernel.Task;
import io.systole.scheduler.state.BundleReplica;
import io.systole.scheduler.state.Node;
import io.systole.scheduler.state.Resource;
import io.systole.scheduler.state.ResourceStatus;
import io.systole.scheduler.state.Role;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Creates the actions that take each resource from its current node and role to the assigned ones.
 */
final class ResourceActions {

  private final ActionsBuilder actions;
  private final Unfencing unfencing;
  private final RecurringActions recurring;
  private final MigrationActions migration;
  private final NotifyPseudoActions notifications;

  ResourceActions(ActionsBuilder actions) {
    this.actions = actions;
    this.unfencing = new Unfencing(actions);
    this.recurring = new RecurringActions(actions);
    this.migration = new MigrationActions(actions);
    this.notifications = new NotifyPseudoActions(actions);
  }

  void add(Resource resource) {
    switch (resource.kind()) {
      case PRIMITIVE -> addPrimitive(resource);
      case GROUP -> {
        resource.children().forEach(this::add);
        for (Task task : List.of(Task.START, Task.STARTED, Task.STOP, Task.STOPPED)) {
          actions.point(resource, task, true, true);
        }
        if (resource.top().promotable()) {
          for (Task task : List.of(Task.DEMOTE, Task.DEMOTED, Task.PROMOTE, Task.PROMOTED)) {
            actions.point(resource, task, true, true);
          }
        }
      }
      case CLONE -> addClone(resource);
      case BUNDLE -> addBundle(resource);
    }
  }

  private static final class Tally {
    boolean starting;
    boolean stopping;
    boolean active;
    boolean restarting;
    boolean promoting;
    boolean demoting;
  }

  private void addBundle(Resource bundle) {
    Tally tally = new Tally();
    for (BundleReplica replica : bundle.replicas()) {
      replica.outside().forEach(this::add);
      count(replica.container(), tally);
    }
    addPoints(bundle, tally);
    Resource content = bundle.content();
    if (content != null) {
      add(content);
      if (content.promotable()) {
        addRolePoints(bundle, true, true);
      }
    }
  }

  private void addClone(Resource clone) {
    Tally tally = new Tally();
    for (Resource instance : actions.children(clone)) {
      add(instance);
      count(instance, tally);
    }
    addPoints(clone, tally);
    if (clone.promotable()) {
      addRolePoints(clone, !tally.promoting, !tally.demoting);
    }
    notifications.add(clone);
  }

  private void addRolePoints(Resource clone, boolean promotesNot, boolean demotesNot) {
    actions.point(clone, Task.PROMOTE, promotesNot, true);
    actions.point(clone, Task.PROMOTED, promotesNot, true).priority = Score.INFINITY;
    actions.point(clone, Task.DEMOTE, demotesNot, true);
    actions.point(clone, Task.DEMOTED, demotesNot, true).priority = Score.INFINITY;
  }

  private void addPoints(Resource clone, Tally tally) {
    actions.point(clone, Task.START, !tally.starting, true);
    Action running = actions.point(clone, Task.STARTED, !tally.starting, false);
    running.priority = Score.INFINITY;
    running.runnable = tally.active || tally.starting;
    actions.point(clone, Task.STOP, !tally.stopping, true).migratable = !tally.restarting;
    actions.point(clone, Task.STOPPED, !tally.stopping, true).priority = Score.INFINITY;
  }

  private void count(Resource instance, Tally tally) {
    if (!instance.isPrimitive()) {
      instance.children().forEach(child -> count(child, tally));
      return;
    }
    tally.active |= !instance.status().running().isEmpty();
    boolean starts = needed(instance, Task.START, false);
    boolean stops = needed(instance, Task.STOP, true);
    tally.starting |= starts;
    tally.stopping |= stops;
    tally.restarting |= starts && stops;
    tally.promoting |= needed(instance, Task.PROMOTE, false);
    tally.demoting |= needed(instance, Task.DEMOTE, false);
  }

  private boolean needed(Resource resource, Task task, boolean pseudoToo) {
    for (Action action : actions.table.of(resource, task, 0)) {
      if (!action.optional && (action.runnable || (pseudoToo && action.pseudo))) {
        return true;
      }
    }
    return false;
  }

  private record Way(
      @Nullable Node current,
      @Nullable Node next,
      boolean stops,
      boolean promotes,
      boolean spares) {}

  private void addPrimitive(Resource resource) {
    ResourceStatus status = resource.status();
    for (Node node : status.danglingMigrations()) {
      migration.abort(resource, node);
    }
    Node current = current(resource);
    Node next = actions.assignment.node(resource);
    boolean moving =
        current != null
            && next != null
            && current != next
            && actions.nextRole(resource).atLeast(Role.STARTED);
    boolean migrates =
        moving
            && current != null
            && migration.possible(resource, current)
            && !actions.preferences.duties().rulesOutMigration(resource, requireNonNull(next));
    boolean stops = moving;
    boolean spares = false;
    if (migration.continues(resource, current, next, migrates)) {
      stops = true;
    } else if (status.partialMigrationSource() != null || status.partialMigrationTarget() != null) {
      stops = true;
      migrates = false;
    } else if (activeTooOften(resource)) {
      spares = resource.multipleActive() == Resource.MultipleActive.STOP_UNEXPECTED;
      migrates &= !spares;
      stops |= spares || resource.multipleActive() == Resource.MultipleActive.STOP_START;
    }
    if (actions.startPending[resource.index()] && next != null) {
      actions.action(resource, Task.START, next, true).shownAlways = true;
    }
    boolean promotes = false;
    if (!moving) {
      if (status.failed()) {
        stops |= status.stopFirst();
        promotes = !status.stopFirst() && actions.nextRole(resource) == Role.PROMOTED;
      } else if (status.isAbandoned()) {
        stops = true;
      } else if (actions.role(resource).compareTo(Role.STARTED) > 0
          && current != null
          && next != null) {
        stops |= !actions.action(resource, Task.START, next, true).optional;
      }
    }
    boolean owesStop = !stops && status.running().size() == 1 && owes(resource, Duty.Kind.STOP);
    boolean owesDemotion =
        actions.nextRole(resource) == Role.PROMOTED
            && !status.failed()
            && owes(resource, Duty.Kind.DEMOTE);
    if (owesDemotion) {
      actions.action(resource, Task.DEMOTE, next, false);
    }
    Way way = new Way(current, next, stops || owesStop, promotes || owesDemotion, spares);
    restart(resource, way);
    change(resource, way);
    if (owesStop || owesDemotion) {
      noteOwed(resource);
    }
    recurring.add(resource);
    if (migrates && current != null) {
      migration.add(resource, current);
    }
  }

  private boolean owes(Resource resource, Duty.Kind task) {
    Node next = actions.assignment.node(resource);
    return actions.preferences.duties().owes(resource, task)
        && next != null
        && resource.status().running().contains(next)
        && actions.assignment.managed(resource);
  }

  private void noteOwed(Resource resource) {
    Stream.of(Task.DEMOTE, Task.STOP, Task.START, Task.PROMOTE)
        .flatMap(task -> actions.table.of(resource, task, 0).stream())
        .filter(action -> action.reason == ActionReason.Simple.NONE)
        .forEach(action -> action.reason = ActionReason.Simple.OWED);
  }

  private @Nullable Node current(Resource resource) {
    List<Node> running = resource.status().running();
    Node source = resource.status().partialMigrationSource();
    if (source != null && running.contains(source)) {
      return source;
    }
    Node first = null;
    boolean keepsUnclean = resource.needsFencing();
    for (Node node : running) {
      boolean clean = actions.conditions.clean(node);
      if (first == null || (!keepsUnclean && clean && !actions.conditions.clean(first))) {
        first = node;
      }
    }
    return first;
  }

  private boolean activeTooOften(Resource resource) {
    List<Node> running = resource.status().running();
    return running.size() > 1
        && (resource.needsFencing()
            || running.stream().filter(actions.conditions::clean).count() > 1);
  }

  private void restart(Resource resource, Way way) {
    Role role = actions.role(resource);
    while (role != Role.STOPPED && role != Role.UNKNOWN) {
      Role lower = role == Role.PROMOTED ? Role.UNPROMOTED : Role.STOPPED;
      step(resource, role, lower, way, !way.stops);
      role = lower;
    }
    Role goal = actions.role(resource);
    boolean returns =
        goal.compareTo(actions.nextRole(resource)) <= 0 && !resource.status().isAbandoned();
    while (returns && role != goal) {
      Role higher = higher(role, goal);
      boolean required = way.stops || (higher == Role.PROMOTED && way.promotes);
      if (!step(resource, role, higher, way, !required)) {
        return;
      }
      role = higher;
    }
  }

  private void change(Resource resource, Way way) {
    Way plain = new Way(way.current, way.next, way.stops, way.promotes, false);
    Role role = actions.role(resource);
    Role goal = actions.nextRole(resource);
    while (role != goal) {
      Role next = towards(role, goal);
      if (!step(resource, role, next, plain, false)) {
        return;
      }
      role = next;
    }
  }

  private static Role higher(Role from, Role goal) {
    if (from == Role.STOPPED && goal == Role.PROMOTED) {
      return Role.UNPROMOTED;
    }
    return goal;
  }

  private static Role towards(Role from, Role goal) {
    return switch (from) {
      case UNKNOWN -> Role.STOPPED;
      case STOPPED -> goal == Role.UNKNOWN ? Role.STOPPED : higher(from, goal);
      case STARTED -> goal == Role.UNKNOWN ? Role.STOPPED : goal;
      case UNPROMOTED -> goal == Role.PROMOTED ? Role.PROMOTED : Role.STOPPED;
      case PROMOTED -> Role.UNPROMOTED;
    };
  }

  private boolean step(Resource resource, Role from, Role to, Way way, boolean optional) {
    switch (to) {
      case STOPPED -> {
        if (from == Role.STOPPED) {
          return false;
        }
        stop(resource, way, optional);
      }
      case STARTED, UNPROMOTED -> {
        if (from == Role.STOPPED) {
          start(resource, way, optional);
        } else if (from == Role.PROMOTED) {
          demote(resource, way, optional);
        }
      }
      case PROMOTED -> promote(resource, way, optional);
      case UNKNOWN -> {
        return false;
      }
    }
    return true;
  }

  private boolean spared(Resource resource, Way way, @Nullable Node node) {
    return way.spares
        && node != null
        && node == way.next
        && resource.status().running().contains(node)
        && !actions.outdated.containsEntry(resource, node)
        && actions.table.of(resource, Task.STOP, 0).stream()
            .noneMatch(stop -> stop.node == node && !stop.optional);
  }

  private void start(Resource resource, Way way, boolean optional) {
    Node node = way.next;
    Action start = actions.action(resource, Task.START, node, true);
    if (node != null) {
      unfencing.order(resource, node, start, FIRST_IMPLIES_THEN);
    }
    // A live plan never requires an unmanaged resource's start. Pacemaker's plan can, and then
    // restarts the dependents of a failed, unmanaged resource every time.
    boolean untouchable = actions.cluster.isForLivePlan() && !actions.assignment.managed(resource);
    if (start.runnable && !optional && !untouchable) {
      start.optional = false;
    }
    if (spared(resource, way, node)) {
      start.pseudo = true;
    }
  }

  private void stop(Resource resource, Way way, boolean optional) {
    ResourceStatus status = resource.status();
    for (Node node : status.running()) {
      if (spared(resource, way, node)) {
        continue;
      }
      boolean needed = !optional;
      Node target = migration.target(resource);
      if (target != null) {
        if (node == target && node == way.next) {
          continue;
        }
        needed = true;
      }
      Action stop = actions.action(resource, Task.STOP, node, !needed);
      stop.reason = whyStop(way);
      if (!actions.assignment.managed(resource)) {
        stop.runnable = false;
      }
      unfencing.orderStop(resource, node, stop);
      if (actions.cluster.options().is(ClusterOption.REMOVE_AFTER_STOP)) {
        HistoryDeletion.add(actions, resource, node, !needed);
      }
    }
  }

  private static ActionReason whyStop(Way way) {
    if (way.next == null) {
      return ActionReason.Simple.NO_NODE;
    }
    return way.spares ? ActionReason.Simple.MULTIPLY_ACTIVE : ActionReason.Simple.NONE;
  }

  private void promote(Resource resource, Way way, boolean optional) {
    boolean possible = true;
    for (Action start : actions.table.of(resource, Task.START, 0)) {
      if (start.node == way.next && !start.runnable) {
        possible = false;
      }
    }
    if (possible) {
      Action promote = actions.action(resource, Task.PROMOTE, way.next, optional);
      promote.pseudo |=
          spared(resource, way, way.next) && resource.status().staysPromotedOn(way.next);
    } else {
      for (Action promote : actions.table.of(resource, Task.PROMOTE, 0)) {
        promote.runnable = false;
      }
    }
  }

  private void demote(Resource resource, Way way, boolean optional) {
    for (Node node : resource.status().running()) {
      if (spared(resource, way, node)) {
        continue;
      }
      actions.action(resource, Task.DEMOTE, node, optional);
    }
  }
}

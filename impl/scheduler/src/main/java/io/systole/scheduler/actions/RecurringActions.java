package io.systole.scheduler.actions;

import static io.systole.scheduler.preferences.OrderingRelation.FIRST_IMPLIES_THEN;
import static io.systole.scheduler.preferences.OrderingRelation.ORDERED;
import static io.systole.scheduler.preferences.OrderingRelation.UNRUNNABLE_FIRST_BLOCKS;
import static java.util.Objects.requireNonNull;

import io.systole.kernel.OcfResult;
import io.systole.kernel.Task;
import io.systole.scheduler.preferences.OrderingRelation;
import io.systole.scheduler.state.Node;
import io.systole.scheduler.state.Operation;
import io.systole.scheduler.state.OperationOptionResolver;
import io.systole.scheduler.state.Resource;
import io.systole.scheduler.state.Role;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The operations that are repeated while a resource is in a role. */
final class RecurringActions {

  private final ActionsBuilder actions;
  private final OperationOptionResolver metas;

  RecurringActions(ActionsBuilder actions) {
    this.actions = actions;
    this.metas = new OperationOptionResolver(actions.cluster);
  }

  void add(Resource resource) {
    if (resource.status().isAbandoned() || resource.status().maintenance()) {
      return;
    }
    // If an operation's result was lost, the history shows no monitors until the resource stops. An
    // unmanaged resource never stops. So each plan would miss the monitors and start them again.
    if (resource.status().possiblyActive() && !resource.status().managed()) {
      return;
    }
    Node node = actions.assignment.node(resource);
    if (node != null && node.maintenance()) {
      return;
    }
    boolean active =
        node != null
            && (actions.nextRole(resource) != Role.STOPPED
                || !actions.assignment.managed(resource));
    Action start = active ? actions.action(resource, Task.START, node, true) : null;
    for (Operation operation : resource.operations()) {
      boolean recurs =
          operation.intervalMillis() > 0
              && operation.enabled()
              && !metas.isPaused(resource, operation)
              && !changesState(Task.of(operation.name()))
              && !ambiguous(resource, operation);
      if (!recurs) {
        continue;
      }
      Optional<Role> role = Role.parse(operation.xml().attribute("role", ""));
      if (role.filter(Role.STOPPED::equals).isPresent()) {
        addForStopped(resource, node, operation);
      } else if (actions.unstoppable.containsKey(resource)) {
        addInPlace(resource, operation, role);
      } else if (start != null) {
        addForActive(resource, start, operation, role);
      }
    }
  }

  /** Whether another operation has the same name and interval. Then neither operation runs. */
  @SuppressWarnings("ReferenceEquality") // an equal one is a second one, too
  private static boolean ambiguous(Resource resource, Operation operation) {
    for (Operation other : resource.operations()) {
      if (other != operation && other.is(operation.name(), operation.intervalMillis())) {
        return true;
      }
    }
    return false;
  }

  private static boolean changesState(Task task) {
    return switch (task) {
      case START, STOP, PROMOTE, DEMOTE, MIGRATE_TO, MIGRATE_FROM, CANCEL -> true;
      default -> false;
    };
  }

  private static Action.Name name(Resource resource, Operation operation) {
    return Action.Name.of(resource, operation.name(), operation.intervalMillis());
  }

  private boolean running(Resource resource, Operation operation, @Nullable Node node) {
    for (Action action : actions.table.of(resource, operation.name(), operation.intervalMillis())) {
      if (action.node == node && node != null && !action.reschedule) {
        return true;
      }
    }
    return false;
  }

  private void addForActive(
      Resource resource, Action start, Operation operation, Optional<Role> role) {
    Node node = start.node;
    boolean optional = start.optional && running(resource, operation, node);
    Role next = actions.stuckRoles.getOrDefault(resource, actions.nextRole(resource));
    if (actions.cluster.isForLivePlan() && !actions.assignment.managed(resource)) {
      // An unmanaged member keeps its role, even if its cloned group gets another role.
      next = actions.role(resource);
    }
    if (!isForRole(role, next)) {
      if (optional) {
        cancelForRole(resource, operation, node);
      }
      return;
    }
    Action monitor = actions.action(name(resource, operation), node, optional);
    if (!start.runnable || node == null || !actions.conditions.clean(node)) {
      monitor.runnable = false;
    }
    expect(monitor, next);
    if (actions.assignment.managed(resource)) {
      order(resource, Task.START, monitor, FIRST_IMPLIES_THEN, UNRUNNABLE_FIRST_BLOCKS);
      order(resource, Task.RELOAD_AGENT, monitor, FIRST_IMPLIES_THEN, UNRUNNABLE_FIRST_BLOCKS);
      // A promotion or demotion ends the resource's monitors. So a live plan starts the monitor
      // again after either action, even if the resource ends up in its old role.
      OrderingRelation after = actions.cluster.isForLivePlan() ? FIRST_IMPLIES_THEN : ORDERED;
      if (next == Role.PROMOTED) {
        order(resource, Task.PROMOTE, monitor, after, UNRUNNABLE_FIRST_BLOCKS);
      } else if (actions.role(resource) == Role.PROMOTED) {
        order(resource, Task.DEMOTE, monitor, after, UNRUNNABLE_FIRST_BLOCKS);
      }
    }
  }

  /** Keeps monitoring an instance on its current node while the instance's stop is blocked. */
  private void addInPlace(Resource resource, Operation operation, Optional<Role> role) {
    Node node = resource.status().running().getFirst();
    Role kept = requireNonNull(actions.unstoppable.get(resource));
    boolean demoted = kept != actions.role(resource);
    if (isForRole(role, kept) && (demoted || !running(resource, operation, node))) {
      Action monitor = actions.action(name(resource, operation), node, false);
      monitor.runnable = true;
      expect(monitor, kept);
      order(resource, Task.DEMOTE, monitor, ORDERED);
      order(resource, Task.RELOAD_AGENT, monitor, ORDERED);
    }
  }

  private static boolean isForRole(Optional<Role> ofOperation, Role role) {
    return ofOperation.isPresent() ? ofOperation.get() == role : role != Role.PROMOTED;
  }

  private static void expect(Action monitor, Role role) {
    if (role == Role.PROMOTED) {
      monitor.addMeta("op_target_rc", Integer.toString(OcfResult.PROMOTED));
    }
  }

  private void order(Resource resource, Task task, Action monitor, OrderingRelation... relations) {
    actions.order(Ordering.End.of(resource, task), Ordering.End.of(monitor), relations);
  }

  private void cancelForRole(Resource resource, Operation operation, @Nullable Node node) {
    Action cancel =
        CancelRecurringAction.add(
            actions, resource, operation.name(), operation.intervalMillis(), node);
    Role next = actions.nextRole(resource);
    Task after =
        switch (actions.role(resource)) {
          case UNPROMOTED, STARTED ->
              next == Role.PROMOTED ? Task.PROMOTE : next == Role.STOPPED ? Task.STOP : null;
          case PROMOTED -> Task.DEMOTE;
          case UNKNOWN, STOPPED -> null;
        };
    if (after != null) {
      actions.order(
          Ordering.End.of(cancel), Ordering.End.of(resource, after), UNRUNNABLE_FIRST_BLOCKS);
    }
  }

  private void addForStopped(Resource resource, @Nullable Node place, Operation operation) {
    if (resource.anonymousInstance()) {
      return;
    }
    if (place != null
        && !actions.table.of(resource, operation.name(), operation.intervalMillis()).isEmpty()
        && running(resource, operation, place)) {
      Action cancel =
          CancelRecurringAction.add(
              actions, resource, operation.name(), operation.intervalMillis(), place);
      if (actions.nextRole(resource) == Role.STARTED
          || actions.nextRole(resource) == Role.UNPROMOTED) {
        actions.order(
            Ordering.End.of(cancel),
            Ordering.End.of(resource, Task.START),
            UNRUNNABLE_FIRST_BLOCKS);
      }
    }
    for (Node node : actions.cluster.nodes()) {
      if (node != place) {
        addForStoppedOn(resource, node, operation);
      }
    }
  }

  private void addForStoppedOn(Resource resource, Node node, Operation operation) {
    boolean optional = running(resource, operation, node);
    Action monitor = actions.action(name(resource, operation), node, optional);
    monitor.addMeta("op_target_rc", Integer.toString(OcfResult.NOT_RUNNING));
    if (actions.assignment.managed(resource)) {
      for (Action probe : actions.table.of(resource, Task.MONITOR, 0)) {
        if (probe.node == node) {
          if (!probe.runnable) {
            monitor.runnable = false;
          }
          actions.order(
              Ordering.End.of(probe),
              Ordering.End.of(monitor),
              FIRST_IMPLIES_THEN,
              UNRUNNABLE_FIRST_BLOCKS);
        }
      }
    }
    for (Action stop : actions.table.of(resource, Task.STOP, 0)) {
      if (stop.node != node) {
        continue;
      }
      if (!stop.optional && !stop.runnable) {
        monitor.runnable = false;
      }
      if (actions.assignment.managed(resource)) {
        actions.order(
            Ordering.End.of(stop),
            Ordering.End.of(monitor),
            FIRST_IMPLIES_THEN,
            UNRUNNABLE_FIRST_BLOCKS);
      }
    }
    if (!actions.conditions.clean(node)) {
      monitor.runnable = false;
    }
  }
}

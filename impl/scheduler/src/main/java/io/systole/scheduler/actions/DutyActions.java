package io.systole.scheduler.actions;

import com.google.common.collect.ImmutableList;
import io.systole.kernel.Task;
import io.systole.scheduler.preferences.Duties;
import io.systole.scheduler.preferences.OrderingRelation;
import io.systole.scheduler.state.Resource;
import io.systole.scheduler.state.Role;
import java.util.List;
import java.util.stream.Stream;

/**
 * Adds and adjusts actions so that the plan fulfills the duties in the ledger. The nodes' histories
 * alone do not show every step that a begun recovery still owes.
 *
 * <p>Spec: {@code Owed} of Duties.
 */
record DutyActions(ActionsBuilder actions) {

  /** The pseudo-actions that mark the beginning and the end of a group's or clone's stop. */
  private static final ImmutableList<String> STOP_POINTS =
      ImmutableList.of(
          Task.STOP.word(),
          Task.STOPPED.word(),
          "post_notify_stopped",
          "confirmed-post_notify_stopped");

  /** Adds the actions that a recovery still owes, but that the histories give no reason for. */
  void addUnshown() {
    for (Duties.Step step : actions.preferences.duties().unshown()) {
      Resource resource = step.resource();
      if (actions.assignment.managed(resource)) {
        actions.action(resource, Task.of(step.task().word()), step.node(), false).reason =
            ActionReason.Simple.OWED;
        actions.order(
            resource, Task.DEMOTE, resource, Task.STOP, Ordering.bits(OrderingRelation.ORDERED));
      }
    }
  }

  /**
   * Adds a pseudo-action for each owed stop whose node has been fenced in the meantime. The
   * pseudo-action keeps the actions before and after that stop in sequence.
   */
  void addFenced() {
    for (Duties.Step step : actions.preferences.duties().fenced()) {
      if (actions.table.first(step.resource(), Task.STOP, 0, step.node()) != null) {
        continue;
      }
      Action stop = actions.action(step.resource(), Task.STOP, step.node(), true);
      stop.pseudo = true;
      stop.runnable = true;
      stop.shownAlways = true;
      stop.cancelled = true;
      for (Resource above = step.resource().parent(); above != null; above = above.parent()) {
        for (String key : STOP_POINTS) {
          actions.table.of(above, key, 0).forEach(point -> point.shownAlways = true);
        }
      }
    }
  }

  void blockWithheld() {
    for (Resource resource : actions.assignment.withheld()) {
      for (Action start : actions.table.of(resource, Task.START, 0)) {
        start.runnable = false;
        start.reason = new ActionReason.Described("a recovery that has begun has to end first");
      }
    }
  }

  /**
   * Keeps orderings from starting or promoting an unmanaged resource, which would also restart its
   * dependents. If the resource's state is in doubt, as after a failed start, also marks that
   * action as unrunnable. That keeps the dependents from starting.
   */
  void cancelUnmanaged() {
    for (Action action : actions.table.all()) {
      Resource resource = action.resource;
      if (resource != null
          && resource.isPrimitive()
          && action.optional
          && !actions.assignment.managed(resource)) {
        action.cancelled = action.activates();
        Role role = action.is(Task.PROMOTE) ? Role.PROMOTED : Role.STARTED;
        if (action.activates() && (resource.status().mayLack(role) || isUnproven(resource))) {
          action.runnable = false;
        }
      }
    }
  }

  /**
   * Whether a resource has a failed probe, and none of its dependents runs. A failed probe makes a
   * resource count as active, although it may never have started. That is no basis for starting the
   * dependents.
   */
  private boolean isUnproven(Resource base) {
    return base.status().hasFailedProbe()
        && dependents(base)
            .flatMap(Resource::primitives)
            .noneMatch(one ->
                !one.status().running().isEmpty() || actions.preferences.duties().stops(one));
  }

  private Stream<Resource> dependents(Resource base) {
    Resource parent = base.parent();
    List<Resource> members = parent != null && parent.isGroup() ? parent.children() : List.of(base);
    return Stream.concat(
        members.stream().skip(members.indexOf(base) + 1L),
        actions.preferences.orderings().stream()
            .filter(ordering -> ordering.first().task().bringsUp())
            .filter(ordering ->
                ordering.first().resource() != null && base.isWithin(ordering.first().resource()))
            .flatMap(ordering -> Stream.ofNullable(ordering.then().resource())));
  }
}

package io.systole.scheduler.actions;

import static com.google.common.collect.ImmutableSet.toImmutableSet;
import static java.util.Objects.requireNonNull;

import io.systole.scheduler.preferences.Duties;
import io.systole.scheduler.preferences.Relation;
import io.systole.scheduler.state.Resource;
import java.util.List;
import java.util.Set;

/**
 * Turns the stored duties into actions where the histories alone would ask for other ones.
 *
 * <p>Spec: {@code Owed} of Duties.
 */
record OwedActions(ActionsBuilder actions) {

  /** Adds the steps whose reason an earlier step has removed. */
  void addUnshown() {
    for (Duties.Step step : actions.preferences.duties().unshown()) {
      Resource resource = step.resource();
      if (actions.assignment.managed(resource)) {
        actions.action(resource, step.task().word(), step.node(), false).reason =
            ActionReason.Simple.OWED;
        actions.order(resource, "demote", resource, "stop", Order.bits(Relation.ORDERED));
      }
    }
  }

  /**
   * The stop of a fenced resource keeps its place between those of its dependents and its bases.
   */
  void addFenced() {
    for (Duties.Step step : actions.preferences.duties().fenced()) {
      if (actions.table.first(step.resource(), "stop", 0, step.node()) != null) {
        continue;
      }
      Action stop = actions.action(step.resource(), "stop", step.node(), true);
      stop.pseudo = true;
      stop.runnable = true;
      stop.shownAlways = true;
      stop.cancelled = true;
      for (Resource above = step.resource().parent(); above != null; above = above.parent()) {
        for (String task : List.of("stop", "stopped")) {
          actions.table.of(above, task, 0).forEach(point -> point.shownAlways = true);
        }
      }
    }
  }

  /**
   * No ordering restarts a resource that the plan may not touch, and so none of its dependents.
   * None restarts a resource again that the recovery has started already.
   */
  void cancelRestarts() {
    Duties duties = actions.preferences.duties();
    Set<Resource> renewed =
        actions.table.all().stream()
            .filter(this::isNew)
            .map(action -> duties.family(requireNonNull(action.resource)))
            .collect(toImmutableSet());
    for (Action action : actions.table.all()) {
      Resource resource = action.resource;
      if (resource == null || !resource.isPrimitive() || !action.optional) {
        continue;
      }
      if (actions.assignment.managed(resource)) {
        action.cancelled =
            (action.is("stop") || action.is("start"))
                && duties.hasStarted(resource)
                && !renewed.contains(duties.family(resource));
      } else {
        action.cancelled = action.activates();
      }
    }
  }

  /** Whether an action has a cause that the grounds of the duties do not show. */
  private boolean isNew(Action action) {
    Resource resource = action.resource;
    return resource != null
        && resource.isPrimitive()
        && !action.optional
        && action.runnable
        && (action.takesDown() || action.is("start"))
        && !actions.preferences.duties().isOpen(resource, action.task, action.node);
  }
}

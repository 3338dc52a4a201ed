package io.systole.scheduler.ordering;

import static com.google.common.collect.ImmutableSet.toImmutableSet;
import static java.util.Objects.requireNonNull;

import io.systole.kernel.Task;
import io.systole.scheduler.actions.Action;
import io.systole.scheduler.actions.Actions;
import io.systole.scheduler.preferences.Duties;
import io.systole.scheduler.state.Node;
import io.systole.scheduler.state.Resource;
import java.util.List;
import java.util.Set;

/**
 * Keeps a recovery that spans several plans from restarting a resource twice. A second restart is
 * allowed only if the resource's family needs a step that the recovery did not foresee.
 *
 * <p>Spec: {@code Owed} of Duties.
 */
final class RepeatedRestartGuard {
  private RepeatedRestartGuard() {}

  /** The optional stops and starts that would restart a resource a second time in one recovery. */
  static List<Action> of(Actions actions) {
    Duties duties = actions.preferences().duties();
    return actions.table().all().stream()
        .filter(
            one -> duties.bindAny() && one.optional() && (one.is(Task.STOP) || one.is(Task.START)))
        .filter(one -> duties.hasStarted(requireNonNull(one.resource())))
        .toList();
  }

  /**
   * Selects the restarts to cancel. A recovery should restart each resource only once. Another
   * restart is justified only if the family needs a start, stop or demotion beyond its duties.
   *
   * @param ordered a trial plan in which every action in {@code restarts} is canceled
   */
  static List<Action> withoutCause(List<Action> restarts, OrderedActions ordered) {
    Duties duties = ordered.actions().preferences().duties();
    Set<Resource> renewed =
        ordered.all().stream()
            .filter(one -> !restarts.isEmpty() && isFurtherStep(one, ordered))
            .map(one -> duties.family(requireNonNull(one.resource())))
            .collect(toImmutableSet());
    return restarts.stream()
        .filter(one -> !renewed.contains(duties.family(requireNonNull(one.resource()))))
        .toList();
  }

  private static boolean isFurtherStep(Action action, OrderedActions ordered) {
    Duties duties = ordered.actions().preferences().duties();
    Resource resource = action.resource();
    Node node = action.node();
    if (resource == null
        || node == null
        || !resource.isPrimitive()
        || ordered.optional(action)
        || !ordered.inputs().inGraph(action)) {
      return false;
    }
    boolean owed = duties.isOpen(resource, action.task(), node);
    if (action.is(Task.START)) {
      return !(owed || duties.isOpen(resource, Task.STOP, node))
          || isOvertaken(resource, node, ordered.actions());
    }
    return !owed && action.takesDown() && !duties.hasDone(resource, action.task(), node);
  }

  /**
   * Whether the recovery has already started a dependent of a resource that is only now starting.
   * This happens if the resource was lost again during the recovery. It also happens if a guest's
   * connection, which depends on the VM, was started before the VM restarted.
   */
  private static boolean isOvertaken(Resource base, Node node, Actions actions) {
    Duties duties = actions.preferences().duties();
    return actions.orderings().stream()
        .filter(ordering ->
            LostResourceOrderings.restarts(ordering) && ordering.first().task() == Task.START)
        .anyMatch(ordering -> {
          Resource first = ordering.first().resource();
          Resource then = ordering.then().resource();
          return first != null
              && then != null
              && base.isWithin(first)
              && !base.isWithin(then)
              && !then.isWithin(first)
              && then.primitives()
                  .filter(one -> !first.isClone() || one.status().running().contains(node))
                  .anyMatch(duties::hasStarted);
        });
  }
}

package io.systole.scheduler.ordering;

import io.systole.cib.values.Score;
import io.systole.kernel.Task;
import io.systole.scheduler.actions.Action;
import io.systole.scheduler.actions.ActionReason;
import io.systole.scheduler.preferences.Colocation;
import io.systole.scheduler.state.Resource;
import io.systole.scheduler.state.Role;
import java.util.ArrayDeque;
import java.util.Deque;

/** Blocks the starts of resources whose mandatory colocation partner cannot start. */
final class StartsBlockedByColocation {

  /** Beyond this recursion depth a start is queued, so a long chain cannot overflow the stack. */
  private static final int DEEPEST = 100;

  private final ActionGraph graph;
  private final ActionFlagPropagation propagation;
  private final Deque<Action> putOff = new ArrayDeque<>();
  private int depth;

  StartsBlockedByColocation(ActionGraph graph, ActionFlagPropagation propagation) {
    this.graph = graph;
    this.propagation = propagation;
  }

  void blockDependents(Action action) {
    if (depth == DEEPEST) {
      putOff.add(action);
      return;
    }
    depth++;
    follow(action);
    while (depth == 1 && !putOff.isEmpty()) {
      follow(putOff.remove());
    }
    depth--;
  }

  private void follow(Action action) {
    Resource resource = action.resource();
    boolean start = action.is(Task.START);
    if (resource == null
        || graph.flags.has(action, Flags.RUNNABLE)
        || (!start && !action.is(Task.PROMOTE))) {
      return;
    }
    Resource inner = resource.top();
    Resource top = inner.parent() == null ? inner : inner.parent();
    if (graph.actions.preferences().dependents(top).isEmpty()) {
      return;
    }
    for (Resource part : top.children()) {
      Action same = graph.first(part, action.operation(), null);
      if (same == null || graph.flags.has(same, Flags.RUNNABLE)) {
        return;
      }
    }
    for (Colocation colocation : graph.actions.preferences().dependents(top)) {
      boolean concerned = start || colocation.primaryRole() == Role.PROMOTED;
      if (colocation.score() < Score.INFINITY || !concerned) {
        continue;
      }
      boolean promotion = colocation.dependentRole() == Role.PROMOTED;
      block(
          colocation.dependent(),
          promotion ? Task.PROMOTE : Task.START,
          top.isBundle() ? resource : top);
    }
  }

  private void block(Resource resource, Task task, Resource primary) {
    for (Action action : graph.of(resource)) {
      if (action.is(task) && graph.reasons.block(action, new ActionReason.Colocated(primary))) {
        blockDependents(action);
        propagation.visit(action);
        propagation.enqueueAround(action);
      }
    }
    // To block an assigned bundle's start, blocking its containers and addresses is enough.
    boolean follows = task == Task.START && graph.actions.assignment().location(resource) != null;
    (follows ? resource.located() : resource.children())
        .forEach(child -> block(child, task, primary));
  }

  /** Keeps a resource from running on its assigned node: it must stop, and cannot start. */
  void withdraw(Resource resource) {
    if (!resource.isPrimitive()) {
      resource.children().forEach(this::withdraw);
      return;
    }
    graph.withdrawn.add(resource);
    for (Action action : graph.of(resource)) {
      boolean stoppedMonitor = "7".equals(action.meta().get("op_target_rc"));
      boolean changed =
          switch (action.task()) {
            case STOP -> graph.flags.clear(action, Flags.OPTIONAL);
            case START -> graph.flags.clear(action, Flags.RUNNABLE);
            default ->
                action.interval() > 0
                    && !stoppedMonitor
                    && graph.flags.clear(action, Flags.RUNNABLE);
          };
      if (changed) {
        propagation.enqueueAround(action);
      }
    }
  }
}

package io.systole.scheduler.actions;

import io.systole.scheduler.state.Node;
import io.systole.scheduler.state.Resource;
import org.jspecify.annotations.Nullable;

/** Ends a recurring operation. */
final class Cancellation {

  private Cancellation() {}

  static Action add(
      ActionsBuilder actions, Resource resource, String task, long interval, @Nullable Node node) {
    String key = resource.id() + "_" + task + "_" + interval;
    Action.Name name = new Action.Name(resource, "cancel", interval, key);
    Action cancelled = actions.table.first(resource, task, interval, node);
    Action cancel = actions.action(name, node, false);
    if (cancelled != null) {
      // It takes the place of what it cancels.
      cancel.place = cancelled.place;
    }
    cancel.configuredTask = task;
    cancel.addMeta("operation", task);
    return cancel;
  }
}

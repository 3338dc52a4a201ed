package io.systole.scheduler.actions;

import io.systole.kernel.Task;
import io.systole.scheduler.state.Node;
import io.systole.scheduler.state.Resource;
import org.jspecify.annotations.Nullable;

/** Ends a recurring operation. */
final class CancelRecurringAction {

  private CancelRecurringAction() {}

  static Action add(
      ActionsBuilder actions,
      Resource resource,
      String operation,
      long interval,
      @Nullable Node node) {
    String key = resource.id() + "_" + operation + "_" + interval;
    Action.Name name = new Action.Name(resource, Task.CANCEL, interval, key);
    Action cancelled = actions.table.first(resource, operation, interval, node);
    Action cancel = actions.action(name, node, false);
    if (cancelled != null) {
      cancel.place = cancelled.place;
    }
    cancel.configuredOperation = operation;
    cancel.addMeta("operation", operation);
    return cancel;
  }
}

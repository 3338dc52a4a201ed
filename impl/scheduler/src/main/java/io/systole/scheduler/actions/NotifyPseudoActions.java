package io.systole.scheduler.actions;

import static io.systole.scheduler.preferences.OrderingRelation.FIRST_IMPLIES_THEN;
import static io.systole.scheduler.preferences.OrderingRelation.ORDERED;

import io.systole.cib.values.Score;
import io.systole.kernel.Task;
import io.systole.scheduler.preferences.OrderingRelation;
import io.systole.scheduler.state.Resource;
import org.jspecify.annotations.Nullable;

/**
 * The pseudo-actions between which a clone's instances are notified, before and after an action on
 * other instances (Pacemaker Explained, "Clone notifications").
 */
final class NotifyPseudoActions {

  private final ActionsBuilder actions;

  NotifyPseudoActions(ActionsBuilder actions) {
    this.actions = actions;
  }

  private record Points(
      @Nullable Action before,
      @Nullable Action beforeKnown,
      @Nullable Action after,
      @Nullable Action afterKnown) {}

  void add(Resource clone) {
    if (!clone.notifies()) {
      return;
    }
    Points start = points(clone, Task.START, Task.STARTED);
    Points stop = points(clone, Task.STOP, Task.STOPPED);
    order(stop.afterKnown, start.before, ORDERED);
    if (clone.promotable()) {
      Points promote = points(clone, Task.PROMOTE, Task.PROMOTED);
      Points demote = points(clone, Task.DEMOTE, Task.DEMOTED);
      order(stop.afterKnown, promote.before, ORDERED);
      order(start.afterKnown, promote.before, ORDERED);
      order(demote.afterKnown, promote.before, ORDERED);
      order(demote.afterKnown, start.before, ORDERED);
      order(demote.afterKnown, stop.before, ORDERED);
    }
  }

  /** Also notifies the other instances when fencing has stopped an instance. */
  void addFenced(Resource resource, Action stop, Action fencing) {
    if (!resource.asksForNotifications()) {
      return;
    }
    after(resource, Task.STOP, fencing);
    if (!resource.top().notifies() && stop.node != null) {
      // A clone with notifications names the stopped resource and its node in these variables. This
      // resource wants notifications but is in no such clone, so set the variables here.
      stop.addMeta("notify_stop_resource", resource.id());
      stop.addMeta("notify_stop_uname", stop.node.name());
    }
  }

  private Points points(Resource clone, Task task, Task done) {
    Action begin = actions.table.of(clone, task, 0).getFirst();
    Action end = actions.table.of(clone, done, 0).getFirst();
    Action before = point(clone, begin, Task.NOTIFY, new Kind("pre", task));
    Action beforeKnown = point(clone, begin, Task.NOTIFIED, new Kind("confirmed-pre", task));
    before.runnable = true;
    beforeKnown.runnable = true;
    order(before, beforeKnown, ORDERED);
    order(beforeKnown, begin, ORDERED);
    Points after = after(clone, task, end);
    order(beforeKnown, after.after, ORDERED);
    return new Points(before, beforeKnown, after.after, after.afterKnown);
  }

  private Points after(Resource resource, Task task, Action end) {
    Action after = point(resource, end, Task.NOTIFY, new Kind("post", task));
    Action known = point(resource, end, Task.NOTIFIED, new Kind("confirmed-post", task));
    for (Action each : new Action[] {after, known}) {
      each.priority = Score.INFINITY;
      each.runnable = end.runnable;
    }
    order(end, after, FIRST_IMPLIES_THEN);
    order(after, known, FIRST_IMPLIES_THEN);
    return new Points(null, null, after, known);
  }

  private record Kind(String key, Task task) {
    String type() {
      return key.substring(key.indexOf('-') + 1);
    }
  }

  private Action point(Resource resource, Action around, Task task, Kind kind) {
    String key = resource.id() + "_" + kind.key + "_notify_" + around.operation() + "_0";
    Action action = actions.action(new Action.Name(resource, task, 0, key), null, around.optional);
    action.pseudo = true;
    action.addMeta("notify_key_type", kind.key);
    action.addMeta("notify_key_operation", around.operation());
    action.addMeta("notify_type", kind.type());
    action.addMeta("notify_operation", kind.task.word());
    return action;
  }

  private void order(@Nullable Action first, @Nullable Action then, OrderingRelation relation) {
    if (first != null && then != null) {
      actions.order(Ordering.End.only(first), Ordering.End.of(then), relation);
    }
  }
}

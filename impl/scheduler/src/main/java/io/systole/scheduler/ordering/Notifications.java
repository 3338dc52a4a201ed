package io.systole.scheduler.ordering;

import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Table;
import com.google.common.collect.Tables;
import io.systole.cib.values.Score;
import io.systole.kernel.Task;
import io.systole.scheduler.actions.Action;
import io.systole.scheduler.actions.Ordering;
import io.systole.scheduler.preferences.OrderingRelation;
import io.systole.scheduler.state.Node;
import io.systole.scheduler.state.OperationOptionResolver;
import io.systole.scheduler.state.Resource;
import io.systole.scheduler.state.Role;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Adds the notifications of clones, after the actions are decided. */
final class Notifications {

  private static final int ORDERED = Ordering.bits(OrderingRelation.ORDERED);

  private final ActionGraph graph;
  private final Flags flags;
  private final OperationOptionResolver metas;

  /**
   * Whether this is a live plan. If so, post-notifications are sent even for a cloned group with a
   * member that cannot run. Pacemaker omits them.
   */
  private final boolean live;

  private final Table<String, Node, Action> notifications =
      Tables.newCustomTable(new LinkedHashMap<>(), LinkedHashMap::new);

  Notifications(ActionGraph graph) {
    this.graph = graph;
    this.flags = graph.flags;
    this.live = graph.actions.cluster().isForLivePlan();
    this.metas = new OperationOptionResolver(graph.actions.cluster());
  }

  void add() {
    for (Resource resource : graph.actions.cluster().resources()) {
      if (!resource.notifies()) {
        continue;
      }
      add(resource, Task.START, Task.STARTED);
      add(resource, Task.STOP, Task.STOPPED);
      if (resource.promotable()) {
        add(resource, Task.PROMOTE, Task.PROMOTED);
        add(resource, Task.DEMOTE, Task.DEMOTED);
      }
      resource.children().forEach(instance -> addFenced(resource, instance));
    }
  }

  /** One task of one clone: its pseudo-actions and its notification variables. */
  private record Round(
      Task task,
      @Nullable Action before,
      @Nullable Action beforeKnown,
      @Nullable Action after,
      @Nullable Action afterKnown,
      Map<String, String> keys) {}

  private void add(Resource clone, Task task, Task done) {
    NotificationLists lists = new NotificationLists(graph, clone);
    Round round =
        new Round(
            task,
            point(clone, "pre", task),
            point(clone, "confirmed-pre", task),
            point(clone, "post", done),
            point(clone, "confirmed-post", done),
            lists.keys());
    if (lists.any(task)) {
      for (Action point :
          new Action[] {round.before, round.beforeKnown, round.after, round.afterKnown}) {
        if (point != null) {
          flags.clear(point, Flags.OPTIONAL);
          flags.set(point, live ? Flags.RUNNABLE : 0);
        }
      }
      for (Task end : live ? List.of(task, done) : List.<Task>of()) {
        graph.find(clone, end).forEach(point -> flags.set(point, Flags.RUNNABLE | Flags.SHOWN));
      }
    }
    boolean some = lists.any(task);
    clone.children().forEach(instance -> notifyInstance(instance, round, some));
  }

  /** If a fencing stops an instance, adds an extra post-notification after that fencing. */
  private void addFenced(Resource clone, Resource part) {
    part.children().forEach(child -> addFenced(clone, child));
    Action after = point(part, "post", Task.FENCE);
    Action known = point(part, "confirmed-post", Task.FENCE);
    if (after != null && known != null) {
      Map<String, String> keys = new NotificationLists(graph, clone).keys();
      Round round = new Round(Task.STOP, null, null, after, known, keys);
      clone.children().forEach(instance -> notifyInstance(instance, round, true));
    }
  }

  private @Nullable Action point(Resource clone, String kind, Task task) {
    return graph.first(clone, kind + "_notify_" + task, null);
  }

  private void notifyInstance(Resource resource, Round round, boolean some) {
    if (!resource.isPrimitive()) {
      resource.children().forEach(child -> notifyInstance(child, round, some));
      return;
    }
    for (Action action : List.copyOf(graph.of(resource))) {
      boolean changes =
          switch (action.task()) {
            case START, STOP, PROMOTE, DEMOTE -> true;
            default -> false;
          };
      if (changes && action.node() != null && !flags.has(action, Flags.OPTIONAL)) {
        graph.tell(action, round.keys);
        if (live && action.is(round.task) && round.beforeKnown != null && round.after != null) {
          graph.link(round.beforeKnown, action, ORDERED);
          graph.link(action, round.after, ORDERED);
        }
      }
    }
    if (!some) {
      return;
    }
    switch (round.task) {
      case STOP, DEMOTE -> notifyOfDescent(resource, round);
      default -> notifyOfAscent(resource, round);
    }
  }

  private void notifyOfDescent(Resource resource, Round round) {
    if (graph.actions.assignment().role(resource) == Role.STOPPED) {
      return;
    }
    Action stop = graph.first(resource, Task.STOP, null);
    boolean stays =
        stop == null
            || flags.has(stop, Flags.OPTIONAL)
            || (live && !flags.has(stop, Flags.RUNNABLE));
    for (Node node : resource.status().running()) {
      boolean stoppedByFencing =
          node.remoteRequiresReset() && stop != null && flags.has(stop, Flags.PSEUDO);
      if (stoppedByFencing || graph.actions.conditions().unclean(node)) {
        continue;
      }
      notify(resource, node, round, true);
      if (round.task == Task.DEMOTE || stays) {
        notify(resource, node, round, false);
      }
    }
  }

  private void notifyOfAscent(Resource resource, Round round) {
    if (live && isStuck(resource)) {
      for (Node node : resource.status().running()) {
        notify(resource, node, round, true);
        notify(resource, node, round, false);
      }
      return;
    }
    Node node = graph.actions.assignment().node(resource);
    if (node == null || graph.actions.nextRole(resource) == Role.STOPPED) {
      return;
    }
    Action start = graph.first(resource, Task.START, null);
    boolean runs = start == null || flags.has(start, Flags.OPTIONAL);
    if (start != null && !runs && !flags.has(start, Flags.RUNNABLE)) {
      return;
    }
    if (round.task == Task.PROMOTE || runs) {
      notify(resource, node, round, true);
    }
    notify(resource, node, round, false);
  }

  /** Whether an instance's stop is blocked, so that it keeps running on its current node. */
  private boolean isStuck(Resource instance) {
    Action stop = graph.first(instance, Task.STOP, null);
    return stop != null
        && !instance.status().running().isEmpty()
        && !flags.has(stop, Flags.OPTIONAL)
        && !flags.has(stop, Flags.RUNNABLE);
  }

  private void notify(Resource resource, Node node, Round round, boolean before) {
    Action op = before ? round.before : round.after;
    Action known = before ? round.beforeKnown : round.afterKnown;
    if (op == null || known == null) {
      return;
    }
    if (reachable(node) && flags.has(op, Flags.RUNNABLE)) {
      Action told = action(resource, node, round, before);
      if (flags.has(op, Flags.OPTIONAL)) {
        flags.set(told, Flags.OPTIONAL);
      } else {
        flags.clear(told, Flags.OPTIONAL);
      }
      if (node.isGuest() && !graph.actions.cluster().canFence(node)) {
        // A guest is fenced through its host, which is unreachable. Do not notify the guest.
        flags.clear(told, Flags.RUNNABLE);
      }
      graph.link(op, told, ORDERED);
      graph.link(told, known, ORDERED);
    }
    if (before) {
      return;
    }
    for (Action action : List.copyOf(graph.of(resource))) {
      if (action.interval() > 0 && !action.is(Task.CANCEL)) {
        graph.link(known, action, ORDERED);
      }
    }
  }

  private boolean reachable(Node node) {
    return graph.actions.conditions().online(node) && !node.pending();
  }

  private Action action(Resource resource, Node node, Round round, boolean before) {
    Action op = before ? round.before : round.after;
    Map<String, String> meta = new LinkedHashMap<>(metas.of(resource, Task.NOTIFY.word(), 0));
    if (op != null) {
      meta.putAll(op.meta());
    }
    meta.putAll(round.keys);
    String kind = before ? "pre" : "post";
    String key = resource.id() + "_" + kind + "_notify_" + round.task + "_0";
    Action earlier = notifications.get(key, node);
    if (earlier != null) {
      // If a notification is added twice, the later values win.
      graph.tell(earlier, meta);
      return earlier;
    }
    Action notification =
        graph.add(
            new Action.Name(resource, Task.NOTIFY, 0, key),
            node,
            ImmutableMap.copyOf(meta),
            before ? 0 : Score.INFINITY);
    notifications.put(key, node, notification);
    return notification;
  }
}

package io.systole.scheduler.actions;

import com.google.common.collect.ImmutableList;
import io.systole.kernel.Task;
import io.systole.scheduler.state.Node;
import io.systole.scheduler.state.Resource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Actions, found by resource, task and node without a walk over all of them. */
public final class ActionTable {

  private final List<Action> all = new ArrayList<>();

  /** Maps a resource's index to the head of a linked list, which has one entry per task. */
  private final @Nullable ActionsOfOneTask[] byResource;

  private final Map<String, Action> points = new LinkedHashMap<>();
  private final List<List<Action>> stopsOn = new ArrayList<>();
  private final int nodes;

  public ActionTable(int resources, int nodes) {
    this.nodes = nodes;
    this.byResource = new ActionsOfOneTask[resources];
    for (int i = 0; i < nodes; i++) {
      stopsOn.add(new ArrayList<>());
    }
  }

  Action add(Action.Name name, @Nullable Node node) {
    Resource resource = name.resource();
    ActionsOfOneTask others = resource == null ? null : of(name, resource);
    Action action = new Action(all.size(), others == null ? name : others.shared(name), node);
    all.add(action);
    if (others == null) {
      points.put(name.key(), action);
    } else {
      others.add(action);
      if (node != null && action.is(Task.STOP)) {
        stopsOn.get(node.index()).add(action);
      }
    }
    return action;
  }

  private ActionsOfOneTask of(Action.Name name, Resource resource) {
    ActionsOfOneTask known = find(name, resource);
    if (known != null) {
      return known;
    }
    ActionsOfOneTask actions =
        new ActionsOfOneTask(ActionsOfOneTask.lookupKey(name, resource), name.interval(), nodes);
    ActionsOfOneTask last = byResource[resource.index()];
    if (last == null) {
      byResource[resource.index()] = actions;
      return actions;
    }
    while (last.next != null) {
      last = last.next;
    }
    last.next = actions;
    return actions;
  }

  private @Nullable ActionsOfOneTask find(Resource resource, String lookupKey, long interval) {
    for (ActionsOfOneTask actions = byResource[resource.index()];
        actions != null;
        actions = actions.next) {
      if (actions.are(lookupKey, interval)) {
        return actions;
      }
    }
    return null;
  }

  @Nullable ActionsOfOneTask find(Action.Name name, Resource resource) {
    return find(resource, ActionsOfOneTask.lookupKey(name, resource), name.interval());
  }

  public List<Action> all() {
    return Collections.unmodifiableList(all);
  }

  public List<Action> of(Resource resource, Task task, long interval) {
    return of(resource, task.word(), interval);
  }

  /** Finds actions by a name that is not a {@code Task}, such as {@code post_notify_stopped}. */
  public List<Action> of(Resource resource, String lookupKey, long interval) {
    ActionsOfOneTask found = find(resource, lookupKey, interval);
    return found == null ? ImmutableList.of() : found.all();
  }

  public List<Action> of(Resource resource) {
    List<Action> found = new ArrayList<>();
    for (ActionsOfOneTask actions = byResource[resource.index()];
        actions != null;
        actions = actions.next) {
      found.addAll(actions.all());
    }
    return found;
  }

  public @Nullable Action first(Resource resource, Task task, long interval, @Nullable Node node) {
    return first(resource, task.word(), interval, node);
  }

  public @Nullable Action first(
      Resource resource, String lookupKey, long interval, @Nullable Node node) {
    ActionsOfOneTask found = find(resource, lookupKey, interval);
    return found == null ? null : found.first(node);
  }

  /** Finds an action that belongs to no resource, such as a fencing, by its key. */
  public @Nullable Action point(String key) {
    return points.get(key);
  }

  /** The fencing of a node with the fence action {@code how}; {@code on} unfences. */
  public @Nullable Action fencing(Node node, String how) {
    return point(fencingKey(node, how));
  }

  static String fencingKey(Node node, String how) {
    return "stonith-" + node.name() + "-" + how;
  }

  public List<Action> stopsOn(Node node) {
    return Collections.unmodifiableList(stopsOn.get(node.index()));
  }
}

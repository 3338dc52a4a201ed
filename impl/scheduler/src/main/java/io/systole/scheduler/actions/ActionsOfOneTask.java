package io.systole.scheduler.actions;

import com.google.common.collect.ImmutableList;
import io.systole.kernel.Task;
import io.systole.scheduler.state.Node;
import io.systole.scheduler.state.Resource;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A resource's actions for one task and interval: one per node, and those without a node yet. */
final class ActionsOfOneTask {

  private static final int FEW = 4;

  private final String lookupKey;
  private final long interval;
  private final int nodes;
  private final List<Action> all = new ArrayList<>(1);
  private final List<Action> unplaced = new ArrayList<>(0);

  /** The first action per node index; null while there are only a few actions. */
  private @Nullable Action @Nullable [] byNode;

  private @Nullable ImmutableList<Action> copy;

  @Nullable ActionsOfOneTask next;

  ActionsOfOneTask(String lookupKey, long interval, int nodes) {
    this.lookupKey = lookupKey;
    this.interval = interval;
    this.nodes = nodes;
  }

  /**
   * Returns the key under which an action is looked up: usually its operation's name. All
   * notifications share one operation name, as do all cancellations, so their keys also include the
   * operation that they refer to.
   */
  static String lookupKey(Action.Name name, Resource resource) {
    return switch (Task.of(name.operation())) {
      case CANCEL -> cancellationOf(name.key());
      case NOTIFY, NOTIFIED ->
          name.key().substring(resource.id().length() + 1, name.key().lastIndexOf('_'));
      default -> name.operation();
    };
  }

  static String cancellationOf(String key) {
    return "cancel " + key;
  }

  boolean are(String otherKey, long otherInterval) {
    return interval == otherInterval && lookupKey.equals(otherKey);
  }

  Action.Name shared(Action.Name name) {
    return all.isEmpty() ? name : all.getFirst().name.sharedWith(name);
  }

  void add(Action action) {
    all.add(action);
    copy = null;
    if (action.node == null) {
      unplaced.add(action);
    } else {
      index(action, action.node);
    }
  }

  private void index(Action action, Node node) {
    if (byNode != null) {
      keepFirst(byNode, action, node);
    } else if (all.size() > FEW) {
      @Nullable Action[] index = new Action[nodes];
      for (Action each : all) {
        if (each.node != null) {
          keepFirst(index, each, each.node);
        }
      }
      byNode = index;
    }
  }

  private static void keepFirst(@Nullable Action[] index, Action action, Node node) {
    Action there = index[node.index()];
    if (there == null || action.index < there.index) {
      index[node.index()] = action;
    }
  }

  List<Action> all() {
    if (copy == null) {
      copy = ImmutableList.copyOf(all);
    }
    return copy;
  }

  @Nullable Action first(@Nullable Node node) {
    if (node == null) {
      return all.isEmpty() ? null : all.getFirst();
    }
    if (byNode != null) {
      return byNode[node.index()];
    }
    for (Action action : all) {
      if (action.node == node) {
        return action;
      }
    }
    return null;
  }

  /**
   * Returns the action for the given node; for null, an action without a node. If the action was
   * first created without a node, it gets the given node now. The oldest candidate wins.
   */
  @Nullable Action claim(@Nullable Node node) {
    if (node == null) {
      return unplaced.isEmpty() ? null : unplaced.getFirst();
    }
    Action there = first(node);
    for (Action action : unplaced) {
      if (!action.pseudo && (there == null || action.index < there.index)) {
        unplaced.remove(action);
        action.node = node;
        index(action, node);
        return action;
      }
    }
    return there;
  }
}

package io.systole.scheduler.simulate;

import io.systole.kernel.Task;
import io.systole.scheduler.Plan;
import io.systole.scheduler.actions.Action;
import io.systole.scheduler.ordering.ActionLink;
import io.systole.scheduler.ordering.GraphInputSelector;
import io.systole.scheduler.ordering.OrderedActions;
import io.systole.scheduler.state.Node;
import io.systole.scheduler.state.Resource;
import java.util.BitSet;
import org.jspecify.annotations.Nullable;

/** Writes a transition graph for Graphviz, including actions that were planned but do not run. */
final class GraphvizWriter {

  private final OrderedActions ordered;
  private final GraphInputSelector inputs;
  private final boolean all;
  private final StringBuilder text = new StringBuilder(" digraph \"g\" {\n");
  private final BitSet drawn = new BitSet();

  private GraphvizWriter(Plan plan, boolean all) {
    this.ordered = all ? OrderedActions.withAllLinks(plan.ordered().actions()) : plan.ordered();
    this.inputs = ordered.inputs();
    this.all = all;
  }

  /**
   * Draws a plan.
   *
   * @param all whether optional actions and those of unmanaged resources are drawn too
   */
  static String of(Plan plan, boolean all) {
    GraphvizWriter dot = new GraphvizWriter(plan, all);
    dot.ordered.all().forEach(dot::action);
    dot.ordered.all().forEach(dot::links);
    return dot.text.append("}\n").toString();
  }

  private String name(Action action) {
    Node node = place(action);
    String host = ordered.pseudo(action) ? "" : "<none>";
    return '"' + what(action) + (node == null ? suffix(host) : suffix(node.name())) + '"';
  }

  /** The node to draw. A promotion or demotion without a node gets its resource's planned node. */
  private @Nullable Node place(Action action) {
    Resource resource = action.resource();
    boolean changesRole = action.is(Task.PROMOTE) || action.is(Task.DEMOTE);
    return action.node() == null && changesRole && resource != null && resource.isPrimitive()
        ? ordered.actions().assignment().node(resource)
        : action.node();
  }

  private static String suffix(String host) {
    return host.isEmpty() ? "" : " " + host;
  }

  private String what(Action action) {
    Resource resource = action.resource();
    if (resource == null) {
      String how = action.meta().getOrDefault("stonith_action", "");
      if (action.is(Task.FENCE)) {
        return "stonith '" + how + "'";
      }
      return action.node() == null ? action.key() : action.operation();
    }
    // Draw an instance under the name that its node uses in the history.
    String known = resource.isPrimitive() ? resource.status().historyName() : "";
    String key =
        known.isEmpty() ? action.key() : known + action.key().substring(resource.id().length());
    if (action.is(Task.NOTIFY) && !known.isEmpty()) {
      // Include the announced operation in a notification's name, as the executor does.
      String name = "notify_key_operation";
      String first = action.meta().getOrDefault(name, "");
      String told = ordered.told(action).getOrDefault(name, first);
      key = key.substring(0, key.lastIndexOf("_notify_")) + "_notify_" + told + "_0";
    }
    return action.is(Task.CANCEL) ? "Cancel " + key : key;
  }

  private void action(Action action) {
    String style = "dashed";
    String color;
    String font = ordered.pseudo(action) ? "orange" : "black";
    Resource resource = action.resource();
    if (inputs.inGraph(action)) {
      style = "bold";
      color = "green";
    } else if (resource != null && !ordered.actions().assignment().managed(resource)) {
      color = "red";
      font = "purple";
      if (!all) {
        return;
      }
    } else if (ordered.optional(action)) {
      color = "blue";
      if (!all) {
        return;
      }
    } else {
      color = "red";
    }
    drawn.set(action.index());
    text.append(name(action)).append(" [ style=").append(style);
    text.append(" color=\"").append(color).append("\" fontcolor=\"").append(font).append("\"]\n");
  }

  private void links(Action then) {
    for (ActionLink link : ordered.before(then)) {
      boolean inGraph = inputs.inGraph(then) && inputs.awaited(link);
      if (!inGraph && (link.flags() == 0 || inputs.elsewhere(link))) {
        continue;
      }
      boolean shown =
          drawn.get(link.first().index())
              && drawn.get(then.index())
              && !GraphInputSelector.isForLoad(link);
      if (all || inGraph || shown) {
        text.append(name(link.first())).append(" -> ").append(name(then));
        text.append(" [ style = ").append(inGraph ? "bold" : "dashed").append("]\n");
      }
    }
  }
}

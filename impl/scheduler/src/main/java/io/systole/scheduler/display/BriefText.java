package io.systole.scheduler.display;

import io.systole.scheduler.state.Node;
import io.systole.scheduler.state.Resource;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The brief display: counts the active resources per agent and node. */
final class BriefText {

  private static final class Count {
    private int all;
    private final Map<Node, Integer> active = new TreeMap<>(Comparator.comparingInt(Node::index));
  }

  private final Map<String, Count> byAgent = new TreeMap<>();

  BriefText(List<Resource> resources) {
    for (Resource resource : resources) {
      if (resource.isPrimitive()) {
        count(resource);
      }
    }
  }

  private void count(Resource resource) {
    Count count = byAgent.computeIfAbsent(PrimitiveText.agent(resource), _ -> new Count());
    count.all++;
    for (Node node : resource.status().running()) {
      if (node.unclean() || node.online() || !resource.status().managed()) {
        count.active.merge(node, 1, Integer::sum);
      }
    }
  }

  /**
   * Writes a line for each agent and node.
   *
   * @param onNode whether all resources are on one node, whose name is then omitted
   */
  boolean write(NestedListWriter out, boolean inactive, boolean onNode) {
    boolean any = false;
    for (Map.Entry<String, Count> entry : byAgent.entrySet()) {
      Count count = entry.getValue();
      String rest = (inactive ? "/" + count.all : "") + "\t(" + entry.getKey() + "):\tActive";
      for (Map.Entry<Node, Integer> active : count.active.entrySet()) {
        out.item(active.getValue() + rest + " " + (onNode ? "" : active.getKey().name()));
        any = true;
      }
      if (inactive && count.active.isEmpty()) {
        out.item(0 + rest);
        any = true;
      }
    }
    return any;
  }
}

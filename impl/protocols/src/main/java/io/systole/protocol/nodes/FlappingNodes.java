package io.systole.protocol.nodes;

import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.Maps;
import io.systole.kernel.Draft;
import io.systole.kernel.NodeName;
import io.systole.kernel.SortedCollections;
import java.util.Set;

/**
 * Puts a node in standby after several fencings in a short while or in a row. Such a node would
 * fail again as soon as it runs a resource. The node still joins and votes. Unlike a normal
 * standby, this standby admits resources that can run nowhere else. An administrator has to end it.
 */
final class FlappingNodes {

  private FlappingNodes() {}

  /** Stores a node's fencing count. Every controller does so, as any may become the DC. */
  static void counted(Draft<NodesState, NodesEffect> draft, NodesEvent.FencingsCounted counted) {
    NodeTracker tracker = draft.state().tracker();
    ImmutableSortedMap<NodeName, Integer> recent =
        SortedCollections.with(tracker.recent(), counted.target(), counted.lately());
    draft.set(draft.state().with(tracker.withRecent(recent)));
  }

  /**
   * Forgets the fencing counts of the nodes that have joined. Otherwise the same fencings would put
   * a node in standby a second time, after an administrator has ended the first standby.
   */
  static NodeTracker present(NodeTracker tracker, Set<NodeName> members) {
    return tracker.withRecent(
        ImmutableSortedMap.copyOfSorted(
            Maps.filterKeys(
                tracker.recent(), node -> !members.contains(node) || tracker.isFenced(node))));
  }

  static void holdBack(Draft<NodesState, NodesEffect> draft, Set<NodeName> members, long limit) {
    for (NodeName node : members) {
      int lately = draft.state().tracker().recent().getOrDefault(node, 0);
      if (limit > 0 && lately >= limit) {
        draft.emit(new NodesEffect.HoldBack(node, lately));
      }
    }
  }

  /**
   * Whether to switch the node off instead of rebooting it. Standby cannot help a node whose
   * controller never joins, and each reboot interrupts the recovery on the other nodes. So the
   * reboots end when the node's fencing count exceeds twice {@code fencing-hold-limit}.
   */
  static boolean mustStayOff(NodeTracker tracker, NodeName node, FencingContext situation) {
    long limit = situation.policy().holdLimit();
    return limit > 0
        && tracker.recent().getOrDefault(node, 0) > 2 * limit
        && situation
            .view()
            .filter(view -> view.nodes().contains(node) && !view.members().contains(node))
            .isPresent();
  }
}

package io.systole.protocol.nodes;

import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.Maps;
import io.systole.kernel.Draft;
import io.systole.kernel.NodeName;
import io.systole.kernel.SortedCollections;
import java.util.Set;

/**
 * Holds back nodes that were fenced several times in a short while or in a row, because the cause
 * would recur as soon as they run a resource. A held node joins and votes, but is in standby until
 * an administrator releases it. The scheduler still uses the node as the last choice.
 */
final class FlappingNodes {

  private FlappingNodes() {}

  /** Every controller keeps the count, since any controller may be the DC when the node returns. */
  static void counted(Draft<NodesState, NodesEffect> draft, NodesEvent.FencingsCounted counted) {
    NodeTracker tracker = draft.state().tracker();
    ImmutableSortedMap<NodeName, Integer> recent =
        SortedCollections.with(tracker.recent(), counted.target(), counted.lately());
    draft.set(draft.state().with(tracker.withRecent(recent)));
  }

  /** Forgets the members' counts, so only the first round after a fencing holds a node back. */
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
   * Whether a node has returned from far too many fencings without a stable controller. The node
   * can't be put in standby, and each return interrupts the recovery on the other nodes.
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

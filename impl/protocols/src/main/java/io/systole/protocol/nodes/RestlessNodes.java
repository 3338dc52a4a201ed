package io.systole.protocol.nodes;

import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.Maps;
import io.systole.kernel.Draft;
import io.systole.kernel.NodeName;
import io.systole.kernel.SortedCollections;
import java.util.Set;

/**
 * Holds back nodes that had to be fenced several times in a short while or in a row: whatever
 * brings them down would do so again as soon as they run something. Such a node joins, and votes,
 * and is in standby until an administrator lets it work again. The scheduler still uses it as the
 * last choice.
 */
final class RestlessNodes {

  private RestlessNodes() {}

  /** Any controller may be the DC when the node is back, so all of them count. */
  static void counted(Draft<NodesState, NodesEffect> draft, NodesEvent.FencingsCounted counted) {
    NodeTracker tracker = draft.state().tracker();
    ImmutableSortedMap<NodeName, Integer> recent =
        SortedCollections.with(tracker.recent(), counted.target(), counted.lately());
    draft.set(draft.state().with(tracker.withRecent(recent)));
  }

  /** Only the first round after a fencing holds a node back, so a released node stays released. */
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
   * Whether a node has returned from far too many fencings without a controller that lasts. It
   * can't be held back, and each return interrupts the recovery on the other nodes.
   */
  static boolean mustStayOff(NodeTracker tracker, NodeName node, Situation situation) {
    long limit = situation.policy().holdLimit();
    return limit > 0
        && tracker.recent().getOrDefault(node, 0) > 2 * limit
        && situation
            .view()
            .filter(view -> view.nodes().contains(node) && !view.members().contains(node))
            .isPresent();
  }
}

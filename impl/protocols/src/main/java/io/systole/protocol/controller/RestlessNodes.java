package io.systole.protocol.controller;

import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.ImmutableSortedSet;
import io.systole.cib.options.ClusterOption;
import io.systole.kernel.NodeName;
import io.systole.kernel.SortedCollections;
import java.time.Duration;
import java.util.Set;

/**
 * Holds back nodes that had to be fenced several times in a short while: whatever brings them down
 * would do so again as soon as they run something. Such a node joins, and votes, and is in standby
 * until an administrator lets it work again. The scheduler still uses it as the last choice.
 */
final class RestlessNodes {

  /** Why a node is held back: how often it was fenced. */
  static final String ATTRIBUTE = "fencing-hold";

  private static final String STANDBY = "standby";

  private RestlessNodes() {}

  /** Any controller may be the DC when the node is back, so all of them count. */
  static void remember(StepContext step, ControllerEvent.FencingsRemembered past) {
    Duration period = step.state().daemons().options().duration(ClusterOption.FENCING_HOLD_PERIOD);
    // Requests that one reset has answered end at the same time, and count once.
    int lately =
        (int) past.ago().stream().distinct().filter(ago -> ago.compareTo(period) <= 0).count();
    change(step, SortedCollections.with(recent(step), past.target(), lately));
  }

  /**
   * These nodes take part in a round. It is decided once after a fencing, in the first one, who is
   * held back: who has been released stays so.
   */
  static void present(StepContext step, Set<NodeName> members) {
    NodeTracker presence = step.state().nodes();
    ImmutableSortedMap<NodeName, Integer> still = recent(step);
    for (NodeName member : members) {
      still = presence.isFenced(member) ? still : SortedCollections.without(still, member);
    }
    change(step, still);
  }

  /** As the DC of a complete round, has the nodes held back that have come back too often. */
  static void holdBack(StepContext step, DcState dc) {
    long limit = step.state().daemons().options().number(ClusterOption.FENCING_HOLD_LIMIT);
    ImmutableSortedMap<NodeName, Integer> recent = recent(step);
    ImmutableSortedSet<NodeName> restless =
        SortedCollections.only(
            dc.members(), node -> limit > 0 && recent.getOrDefault(node, 0) >= limit);
    for (NodeName node : restless) {
      TransientAttributesWriter.setBeforePlanning(
          step, node, ATTRIBUTE, Integer.toString(recent.getOrDefault(node, 0)));
      TransientAttributesWriter.setBeforePlanning(step, node, STANDBY, "on");
    }
  }

  /**
   * Whether a node has returned from far too many fencings without a controller that lasts. It
   * can't be held back, and each return interrupts the recovery on the other nodes.
   */
  static boolean mustStayOff(StepContext step, NodeName node) {
    long limit = step.state().daemons().options().number(ClusterOption.FENCING_HOLD_LIMIT);
    return limit > 0
        && recent(step).getOrDefault(node, 0) > 2 * limit
        && step.state()
            .join()
            .view()
            .filter(view -> view.nodes().contains(node) && !view.members().contains(node))
            .isPresent();
  }

  private static ImmutableSortedMap<NodeName, Integer> recent(StepContext step) {
    return step.state().nodes().recent();
  }

  private static void change(StepContext step, ImmutableSortedMap<NodeName, Integer> recent) {
    step.set(step.state().withNodes(step.state().nodes().fencedLately(recent)));
  }
}

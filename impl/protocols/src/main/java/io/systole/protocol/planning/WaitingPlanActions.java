package io.systole.protocol.planning;

import io.systole.cib.graph.TransitionKey;
import org.pcollections.TreePMap;
import org.pcollections.TreePSet;

/**
 * The actions of the running plan that wait without having sent an order.
 *
 * @param awaited maps the key of an earlier plan's operation to the action that waits for it
 * @param waiting the action ids in {@code awaited}, as a set
 * @param stalled the actions that can't end in this plan. The other actions go on
 */
public record WaitingPlanActions(
    TreePMap<TransitionKey, Integer> awaited,
    TreePSet<Integer> waiting,
    TreePSet<Integer> stalled) {

  static final WaitingPlanActions NONE =
      new WaitingPlanActions(TreePMap.empty(), TreePSet.empty(), TreePSet.empty());

  WaitingPlanActions awaiting(TransitionKey key, int action) {
    return new WaitingPlanActions(awaited.plus(key, action), waiting.plus(action), stalled);
  }

  WaitingPlanActions stalling(int action) {
    return new WaitingPlanActions(awaited, waiting, stalled.plus(action));
  }
}

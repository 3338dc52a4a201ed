package io.systole.protocol.planning;

import io.systole.cib.graph.TransitionKey;
import org.pcollections.TreePMap;
import org.pcollections.TreePSet;

/**
 * The actions of the running plan that are blocked, or wait for an earlier plan's operation.
 *
 * @param awaited maps each such operation to the id of the action that waits for it
 * @param waiting a copy of that map's values, for fast lookup
 * @param stalled the ids of the blocked actions, which can never end in this plan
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

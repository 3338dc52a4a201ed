package io.systole.protocol.planning;

import io.systole.cib.graph.TransitionKey;
import org.pcollections.TreePMap;
import org.pcollections.TreePSet;

/**
 * The actions of the running plan that have no order of their own.
 *
 * @param awaited those that wait for the operations of earlier plans, by the keys of these
 * @param waiting the values of {@code awaited}
 * @param stalled those that can't end in this plan. The others go on beside them
 */
public record PlanLinks(
    TreePMap<TransitionKey, Integer> awaited,
    TreePSet<Integer> waiting,
    TreePSet<Integer> stalled) {

  static final PlanLinks NONE = new PlanLinks(TreePMap.empty(), TreePSet.empty(), TreePSet.empty());

  PlanLinks awaiting(TransitionKey key, int action) {
    return new PlanLinks(awaited.plus(key, action), waiting.plus(action), stalled);
  }

  PlanLinks stalling(int action) {
    return new PlanLinks(awaited, waiting, stalled.plus(action));
  }
}

package io.systole.protocol.planning;

import io.systole.cib.graph.TransitionKey;
import org.pcollections.TreePMap;
import org.pcollections.TreePSet;

/**
 * The actions of the running plan that wait without having sent an order.
 *
 * @param awaited the actions that wait for operations of earlier plans, by the operation's key
 * @param waiting the values of {@code awaited}
 * @param stalled the actions that can't end in this plan. The other actions go on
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

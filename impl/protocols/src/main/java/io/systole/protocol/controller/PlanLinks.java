package io.systole.protocol.controller;

import com.google.common.collect.ImmutableSortedMap;
import io.systole.cib.graph.TransitionKey;
import io.systole.kernel.NodeName;
import io.systole.protocol.operations.ActionLimits;
import org.pcollections.TreePMap;
import org.pcollections.TreePSet;

/**
 * Ties the running plan to the ledger.
 *
 * @param awaited the actions that wait for the operations of earlier plans, by their keys
 * @param stalled the actions that can't end in this plan. The others go on beside them
 * @param places the limits that the members have reported in this round
 * @param limits those of the running plan
 * @param nowSeconds the time of the last plan, change of the CIB or fencing; for display only
 */
public record PlanLinks(
    TreePMap<TransitionKey, Integer> awaited,
    TreePSet<Integer> stalled,
    ImmutableSortedMap<NodeName, ActionLimits.Places> places,
    ActionLimits limits,
    long nowSeconds) {

  static final PlanLinks NONE =
      new PlanLinks(
          TreePMap.empty(), TreePSet.empty(), ImmutableSortedMap.of(), NodePlaces.NO_PLAN, 0);

  PlanLinks ofNewPlan(ActionLimits next) {
    return new PlanLinks(TreePMap.empty(), TreePSet.empty(), places, next, nowSeconds);
  }

  PlanLinks awaiting(TransitionKey key, int action) {
    return new PlanLinks(awaited.plus(key, action), stalled, places, limits, nowSeconds);
  }

  PlanLinks stalling(int action) {
    return new PlanLinks(awaited, stalled.plus(action), places, limits, nowSeconds);
  }

  PlanLinks with(ImmutableSortedMap<NodeName, ActionLimits.Places> reported) {
    return new PlanLinks(awaited, stalled, reported, limits, nowSeconds);
  }

  PlanLinks at(long seconds) {
    return new PlanLinks(awaited, stalled, places, limits, seconds);
  }
}

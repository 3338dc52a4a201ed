package io.systole.protocol.executor;

import io.systole.cib.graph.TransitionKey;
import org.pcollections.TreePSet;

/**
 * The orders that were taken of the newest transition. A coordinator carries out one transition
 * after another, so that an order of an earlier one has been on its way for too long.
 *
 * @param uuid of the coordinator
 * @param transition the number of its newest transition
 * @param actions of that transition that were ordered, by their ids in the graph
 */
public record ReceivedOrders(String uuid, long transition, TreePSet<Integer> actions) {

  public static final ReceivedOrders NOTHING = new ReceivedOrders("", -1, TreePSet.empty());

  boolean has(TransitionKey key) {
    return isNewest(key) && actions.contains(key.action());
  }

  /** Whether {@code key} is of a transition that this coordinator has left behind. */
  boolean isPast(TransitionKey key) {
    return key.coordinator().equals(uuid) && key.transition() < transition;
  }

  ReceivedOrders with(TransitionKey key) {
    TreePSet<Integer> earlier = isNewest(key) ? actions : NOTHING.actions;
    return new ReceivedOrders(key.coordinator(), key.transition(), earlier.plus(key.action()));
  }

  ReceivedOrders without(TransitionKey key) {
    return has(key) ? new ReceivedOrders(uuid, transition, actions.minus(key.action())) : this;
  }

  private boolean isNewest(TransitionKey key) {
    return key.coordinator().equals(uuid) && key.transition() == transition;
  }
}

package io.systole.protocol.executor;

import io.systole.cib.graph.TransitionKey;
import org.pcollections.TreePSet;

/**
 * The orders that the executor has accepted from the newest transition. A DC runs one transition
 * after another, so an order of an earlier transition is outdated.
 *
 * @param uuid the DC's UUID
 * @param transition the number of the DC's newest transition
 * @param actions the graph ids of the accepted orders
 */
public record ReceivedOrders(String uuid, long transition, TreePSet<Integer> actions) {

  public static final ReceivedOrders NOTHING = new ReceivedOrders("", -1, TreePSet.empty());

  boolean has(TransitionKey key) {
    return isNewest(key) && actions.contains(key.action());
  }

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

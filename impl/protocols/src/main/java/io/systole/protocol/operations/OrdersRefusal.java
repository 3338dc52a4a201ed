package io.systole.protocol.operations;

import io.systole.kernel.Refusal;

/** Why {@link Orders} did not act on an event. */
public enum OrdersRefusal implements Refusal {
  /** The message is for another node. */
  NOT_ADDRESSED,
  /** The epoch is less than one that this node has seen. */
  OLD_EPOCH,
  /** Only the coordinator of the epoch may send this message. */
  NOT_FROM_DC,
  /** This node has not confirmed in the round of the order. */
  NOT_CONFIRMED,
  /** The answer is about an order that is over. */
  NOT_ASKED,
  /** The order has ended, or is shown already. */
  TIMER_OVER,
  /** The operation may still run. */
  MAY_STILL_RUN
}

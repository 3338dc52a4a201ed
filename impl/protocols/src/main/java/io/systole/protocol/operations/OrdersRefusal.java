package io.systole.protocol.operations;

import io.systole.kernel.Refusal;

/** Why {@link Orders} did not act on an event. */
public enum OrdersRefusal implements Refusal {
  NOT_ADDRESSED,
  /** The message's epoch is older than an epoch that this node has seen. */
  OLD_EPOCH,
  /** Only the coordinator of the epoch may send this message. */
  NOT_FROM_DC,
  /** This node has not confirmed its join in the round of the order. */
  NOT_CONFIRMED,
  /** The event is about an order that has already ended. */
  NOT_ASKED,
  /** The timer for showing an order as pending fired too late: the order has ended or is shown. */
  TIMER_OVER,
  MAY_STILL_RUN
}

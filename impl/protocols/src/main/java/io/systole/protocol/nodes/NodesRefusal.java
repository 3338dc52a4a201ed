package io.systole.protocol.nodes;

import io.systole.kernel.Refusal;

/** Why {@link Nodes} did not act on an event. */
public enum NodesRefusal implements Refusal {
  /** Only the DC of a complete round handles the event. */
  NOT_DC,
  /** The node takes no orders. */
  NOT_A_MEMBER,
  /** The wait that the timer limited has already ended. */
  TIMER_OVER,
  /** An early fencing was considered for this round before. */
  ALREADY_CONSIDERED,
  /** This controller already knows the fencing's result, or will get it as its request's answer. */
  ALREADY_AWAITED,
  /** The fencing is too old to prove anything about the node's current state. */
  STALE_FENCING
}

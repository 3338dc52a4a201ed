package io.systole.protocol.nodes;

import io.systole.kernel.Refusal;

/** Why {@link Nodes} did not act on an event. */
public enum NodesRefusal implements Refusal {
  /** Only the DC of a complete round handles the event. */
  NOT_DC,
  /** The node takes no orders. */
  NOT_A_MEMBER,
  /** A timer has fired after the machine had stopped waiting. */
  TIMER_OVER,
  /** The DC has already decided whether this round gets an early fencing. */
  ALREADY_CONSIDERED,
  /** The fencing is already known, or {@code FenceEnded} will report the same result. */
  ALREADY_AWAITED,
  /** The fencing is too old to prove anything about the node's current state. */
  STALE_FENCING
}

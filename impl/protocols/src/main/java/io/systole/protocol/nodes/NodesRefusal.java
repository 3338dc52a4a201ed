package io.systole.protocol.nodes;

import io.systole.kernel.Refusal;

/** Why {@link Nodes} did not act on an event. */
public enum NodesRefusal implements Refusal {
  /** Only the DC of a complete round handles the event. */
  NOT_DC,
  /** The node reported as overdue is not a member of this DC's round. */
  NOT_A_MEMBER,
  /** A timer has fired after the machine had stopped waiting. */
  TIMER_OVER,
  /** The DC has already decided whether this round gets an early fencing. */
  ALREADY_CONSIDERED,
  /**
   * The fencer's notice is redundant. Either the target is already known to be down, or this
   * controller requested the fencing and waits for the fencer's direct reply.
   */
  ALREADY_AWAITED,
  /** The fencing is too old to prove anything about the node's current state. */
  STALE_FENCING
}

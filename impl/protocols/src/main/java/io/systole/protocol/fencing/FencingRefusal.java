package io.systole.protocol.fencing;

import io.systole.kernel.Refusal;

/** Why a fencer did not act on an event. */
public enum FencingRefusal implements Refusal {
  /** The requesting DC has been replaced. */
  STALE_EPOCH,
  /** The fencer is not in a view yet, so it cannot query any peer. */
  NOT_IN_VIEW,
  /** {@link FencingState#MAX_ROUNDS} requests are being served already. */
  TOO_MANY_ROUNDS,
  /** The target is a member, so a confirmation that it is off must be wrong. */
  TARGET_IS_MEMBER,
  /** More devices than {@link FencingConfiguration#MAX_DEVICES} were given. */
  TOO_MANY_DEVICES,
  /** The event refers to an operation or a run of an agent that is unknown here, or has ended. */
  UNKNOWN_OPERATION,
  /** A result or a query came from another node than the operation's originator. */
  NOT_THE_ORIGINATOR,
  /** The sender is not in the view. */
  NOT_A_MEMBER,
  /** The message is for other peers. */
  NOT_FOR_US,
  /** The request to run a device is a duplicate, and the first one has not ended yet. */
  ALREADY_EXECUTING,
  /** A timer has fired after the fencer had stopped waiting. */
  STALE_TIMER
}

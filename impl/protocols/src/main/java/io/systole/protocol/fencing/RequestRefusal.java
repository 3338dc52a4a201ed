package io.systole.protocol.fencing;

import io.systole.kernel.Refusal;

/** Why {@link RequestMachine} or {@link QuestionMachine} did not act on an event. */
public enum RequestRefusal implements Refusal {
  /** The request or the question does not wait any more. */
  NOT_WAITING,
  /** The request does not wait for a peer. */
  NOT_RELAYED,
  /** The question went to another node than the one that answers. */
  NOT_ASKED
}

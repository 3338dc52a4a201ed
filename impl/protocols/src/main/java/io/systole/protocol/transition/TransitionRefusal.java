package io.systole.protocol.transition;

import io.systole.kernel.Refusal;

/** Why a transition did not act on an event. */
public enum TransitionRefusal implements Refusal {
  ALREADY_RUNNING,
  NOT_RUNNING,
  OTHER_TRANSITION,
  /** The action has not begun, or has already ended. */
  NOT_STARTED,
  ALREADY_ENDING
}
